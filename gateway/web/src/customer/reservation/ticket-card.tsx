// The ticket of an order, as its mail and its PDF show it too (common/papers).

import type { Reservation } from '../../api/types.ts';
import { isAnonymous, seatList } from '../../order/places.ts';
import { booking } from '../../text/booking.ts';
import { places } from '../../text/places.ts';
import { ticket as text } from '../../text/ticket.ts';
import { FilmPicture } from '../../ui/film-picture.tsx';
import { ShowFacts } from '../../ui/show-facts.tsx';
import { clockTime, longDate } from '../../ui/time.ts';
import type { Saved } from './saved.ts';

export const validTickets = ({ tickets }: Reservation) => tickets.filter(ticket => ticket.status === 'valid');

export const codeName = (seat: string) => (isAnonymous(seat) ? places.code : booking.code(seat));

export const Code = ({ src, alt }: { src: string | undefined; alt: string }) =>
  src ? <img class="code" src={src} alt={alt} /> : <div class="loading code" />;

const fact = (label: string, value: unknown) =>
  !!value && (
    <div>
      <dt>{label}</dt>
      <dd>{value}</dd>
    </div>
  );

/** Whether the tickets have their codes, but the group has none, as during an upgrade from version 2. */
export const lacksGroupCode = ({ reservation, codes }: Saved) =>
  !codes[reservation.id] && Object.keys(codes).length > 0;

export function TicketCard(saved: Saved & { isOffline: boolean }) {
  const { reservation, codes, facts, isOffline } = saved;
  const { id, show, seats } = reservation;
  const [first, second] = validTickets(reservation);
  return (
    <section class="ticket valid">
      <div>
        <header class={isOffline ? '' : 'pictured'}>
          {!isOffline && <FilmPicture showId={reservation.show_id} />}
          <h1>{show.title}</h1>
          <time dateTime={show.starts_at}>
            {longDate(show.starts_at_local)} <strong>{clockTime(show.starts_at_local)}</strong>
          </time>
          <ShowFacts show={{ ...show, delay_min: facts?.delay_min ?? 0 }} full />
        </header>
        <dl class="where">
          {fact(text.hall, show.hall_name)}
          {fact(text.row, facts?.row)}
          {fact(seats.length > 1 ? text.seats : booking.seat, facts?.row ? facts.numbers.join(', ') : seatList(seats))}
        </dl>
      </div>
      <div class="stub">
        {first && !(second && lacksGroupCode(saved)) && (
          <>
            <Code src={codes[second ? id : first.id]} alt={second ? text.groupCode : codeName(first.seat)} />
            <strong>{second ? booking.groupCode : text.showCode}</strong>
          </>
        )}
        <p>{booking.reference(reservation.reference)}</p>
      </div>
      <dl class="more">
        {fact(
          text.cinema,
          <>
            <a href={`/cinemas/${show.cinema_id}`}>{show.cinema_name}</a>
            {facts?.address && `, ${facts.address}`}
          </>,
        )}
        {fact(text.food, facts?.food)}
      </dl>
    </section>
  );
}
