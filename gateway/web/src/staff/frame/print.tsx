// Prints the tickets of a reservation. A ticket printer gives each its own paper, an office printer three a page.

import { render } from 'preact';

import type { Reservation } from '../../api/types.ts';
import { type Codes, loadCodes } from '../../customer/reservation/saved.ts';
import { orderedCategory } from '../../order/lines.ts';
import { isAnonymous, seatLabel } from '../../order/places.ts';
import { booking } from '../../text/booking.ts';
import { staff as text } from '../../text/staff.ts';
import { Button } from '../../ui/button.tsx';
import { useSubmit } from '../../ui/hooks.ts';
import { money } from '../../ui/money.ts';
import { dateAndTime } from '../../ui/time.ts';
import { Note } from './note.tsx';

interface Props {
  reservation: Reservation;
  primary?: boolean;
  autofocus?: boolean;
  onPrinted?: () => void;
}

export function PrintButton({ reservation, primary, autofocus, onPrinted }: Props) {
  const { busy, problem, run } = useSubmit(async () => {
    await print(reservation, await loadCodes(reservation));
    onPrinted?.();
  });
  return (
    <>
      <Button primary={!!primary} busy={busy} onClick={run} ref={autofocus ? focus : undefined}>
        {text.print}
      </Button>
      <Note problem={problem} />
    </>
  );
}

const focus = (element: HTMLElement | null) => element?.focus();

async function print(reservation: Reservation, codes: Codes): Promise<void> {
  const paper = document.createElement('div');
  paper.id = 'paper';
  render(<Paper reservation={reservation} codes={codes} />, paper);
  document.body.append(paper);
  await Promise.all([...paper.querySelectorAll('img')].map(image => image.decode()));
  addEventListener('afterprint', () => paper.remove(), { once: true });
  window.print();
}

function Paper({
  reservation: { show, seats, tickets, reference, breakdown },
  codes,
}: {
  reservation: Reservation;
  codes: Codes;
}) {
  return (
    <>
      {tickets
        .filter(({ id }) => codes[id])
        .map(({ id, seat: name }) => {
          const seat = seats.find(({ seat }) => seat === name);
          return (
            <section key={id}>
              <h1>{show.title}</h1>
              <p>
                {dateAndTime(show.starts_at_local, seat?.price.currency)}
                <br />
                {show.cinema_name}, {show.hall_name}
              </p>
              <p class="seat">
                {isAnonymous(name) ? (
                  seatLabel(name)
                ) : (
                  <>
                    {booking.seat} <strong>{name}</strong>
                  </>
                )}
              </p>
              <img src={codes[id]} alt="" />
              <p>
                {seat && `${orderedCategory(seat.category, breakdown)}, ${money(seat.price)} · `}
                {reference}
              </p>
            </section>
          );
        })}
    </>
  );
}
