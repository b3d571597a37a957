import { once } from '../../api/attempt.ts';
import { call } from '../../api/client.ts';
import { Problem } from '../../api/problem.ts';
import type { Reservation } from '../../api/types.ts';
import type { Chosen } from '../../customer/show/selection.ts';
import { wantedSeat } from '../../order/places.ts';

/** Holds these seats for a guest: with the earlier reservation if it still exists, else with a new one. */
export async function hold(
  showId: string,
  chosen: Chosen[],
  email: string,
  earlier: Reservation | undefined,
): Promise<Reservation> {
  const seats = chosen.map(({ seat, category }) => wantedSeat(seat, category));
  if (earlier) {
    const had = earlier.seats.map(({ seat, category }) => wantedSeat({ name: seat }, category));
    const names = (list: object[]) =>
      list
        .map(seat => JSON.stringify(seat))
        .sort()
        .join();
    const path = { id: earlier.id };
    try {
      // It may have expired while the money was being counted.
      const now =
        names(seats) === names(had)
          ? await call('get', '/v1/reservations/{id}', { path })
          : await call('patch', '/v1/reservations/{id}', { path, body: { seats } });
      if (now.status === 'reserved') return now;
    } catch (error) {
      if (!(error instanceof Problem && error.code === 'reservation-expired')) throw error;
    }
  }
  const body = { seats, guest: true, ...(email.trim() && { contact_email: email.trim() }) };
  return once(`counter.${showId}`, body, key =>
    call('post', '/v1/shows/{id}/reservations', { path: { id: showId }, body, key }),
  );
}
