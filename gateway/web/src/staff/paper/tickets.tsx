import { download } from '../../api/client.ts';
import type { Reservation } from '../../api/types.ts';
import { orderedCategory } from '../../order/lines.ts';
import { isAnonymous, seatLabel } from '../../order/places.ts';
import { paper as text } from '../../text/paper.ts';
import { money } from '../../ui/money.ts';
import { dotted, showFacts } from '../../ui/show-facts.tsx';
import { clockTime, longDate } from '../../ui/time.ts';
import { Code } from './parts.tsx';
import { printSlips } from './printer.tsx';

/** The tickets admit without it, so its failure must not keep them from the printer. */
async function groupSlip({ id, show, reference, total }: Reservation, count: number) {
  const svg = await download(`/v1/reservations/${id}/group-code?format=svg`).then(
    file => file.text(),
    () => undefined,
  );
  return (
    svg && (
      <section key={id} class="slip-group">
        <h1>{text.group(count)}</h1>
        <p>{dotted([show.title, clockTime(show.starts_at_local, total.currency), show.hall_name])}</p>
        <Code svg={svg} />
        <p>{text.booking(reference)}</p>
      </section>
    )
  );
}

/** A slip for each valid ticket, and one that admits them all. */
export function ticketSlips(reservation: Reservation) {
  const { show, seats, tickets, reference, breakdown, total } = reservation;
  const valid = tickets.filter(({ status }) => status === 'valid');
  return Promise.all([
    ...valid.map(async ({ id, seat: name }) => {
      const svg = await (await download(`/v1/tickets/${id}.svg?code=short`)).text();
      const seat = seats.find(({ seat }) => seat === name);
      return (
        <section key={id} class="slip-ticket">
          <p>{show.cinema_name}</p>
          <h1>{show.title}</h1>
          <p>{dotted([show.age_rating?.label, ...showFacts(show)])}</p>
          <div class="ruled">
            <p>
              {longDate(show.starts_at_local, total.currency)}
              <strong>{clockTime(show.starts_at_local, total.currency)}</strong>
            </p>
            <p>
              <b>{show.hall_name}</b>
              <strong>{isAnonymous(name) ? seatLabel(name) : text.seat(name)}</strong>
            </p>
          </div>
          <Code svg={svg} />
          <p>{seat && dotted([orderedCategory(seat.category, breakdown), money(seat.price)])}</p>
          <p>{text.booking(reference)}</p>
        </section>
      );
    }),
    ...(valid.length > 1 ? [groupSlip(reservation, valid.length)] : []),
  ]);
}

export const printTickets = async (reservation: Reservation) => printSlips(await ticketSlips(reservation));
