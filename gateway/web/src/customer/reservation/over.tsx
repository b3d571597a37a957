import { now } from '../../api/clock.ts';
import type { Reservation } from '../../api/types.ts';
import { booking as text } from '../../text/booking.ts';
import { Refunds } from './refunds.tsx';
import { Seats } from './seats.tsx';

/** An expired, canceled or refunded reservation. Expired seats can be chosen again with one click. */
export function Over({ reservation }: { reservation: Reservation }) {
  const { status, show_id, seats, show } = reservation;
  const isRepeatable = status === 'expired' && !show.free_seating;
  const names = seats.map(({ seat }) => seat).join(',');
  const canBuy = Date.parse(show.starts_at) > now();
  return (
    <>
      <p class="notice">{text.over[status as keyof typeof text.over]}</p>
      <Refunds reservation={reservation} />
      <Seats reservation={reservation} />
      {canBuy && (
        <p class="actions">
          <a
            class="button primary"
            href={`/shows/${show_id}${isRepeatable ? `?seats=${encodeURIComponent(names)}` : ''}`}
          >
            {isRepeatable ? text.sameSeats : text.otherTickets}
          </a>
        </p>
      )}
    </>
  );
}
