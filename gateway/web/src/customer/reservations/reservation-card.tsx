import type { Reservation } from '../../api/types.ts';
import { seatList } from '../../order/places.ts';
import { booking as text } from '../../text/booking.ts';
import { FilmPicture } from '../../ui/film-picture.tsx';
import { money } from '../../ui/money.ts';
import { clockTime, shortDate } from '../../ui/time.ts';

export const ReservationCard = ({
  reservation: { id, show_id, show, seats, status, total, reference },
}: {
  reservation: Reservation;
}) => (
  <a class={`booking ${status}`} href={`/reservations/${id}`}>
    <FilmPicture showId={show_id} />
    <time dateTime={show.starts_at}>
      <strong>{clockTime(show.starts_at_local, total.currency)}</strong>{' '}
      {shortDate(show.starts_at_local, total.currency)}
    </time>
    <span>
      <strong>{show.title}</strong>
      <span class="soft">
        {show.cinema_name} · {seatList(seats)}
      </span>
    </span>
    <span class="end">
      <span class="state">{text.titles[status]}</span>
      <span class="soft">
        {reference} · {money(total)}
      </span>
    </span>
  </a>
);
