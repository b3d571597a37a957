import { call } from '../../api/client.ts';
import { visitor } from '../../api/session.ts';
import { stored } from '../../api/storage.ts';
import type { Reservation } from '../../api/types.ts';
import { seatList } from '../../order/places.ts';
import { freeSeating } from '../../text/free-seating.ts';
import { show as text } from '../../text/show.ts';
import { useLoad } from '../../ui/hooks.ts';

async function unpaid(showId: string): Promise<Reservation | undefined> {
  const id = visitor.value && stored<string>('sessionStorage', `held.${showId}`);
  const reservation = id ? await call('get', '/v1/reservations/{id}', { path: { id } }) : undefined;
  return reservation?.status === 'reserved' ? reservation : undefined;
}

/** For visitors who went back from the payment: on the map their own seats are taken. */
export function StillHeld({ showId }: { showId: string }) {
  const { data } = useLoad(() => unpaid(showId));
  return data ? (
    <p class="notice" role="status">
      {data.show.free_seating
        ? freeSeating.youHold(seatList(data.seats))
        : text.youHold(data.seats.map(({ seat }) => seat))}{' '}
      <a class="button" href={`/reservations/${data.id}`}>
        {text.reserve}
      </a>
    </p>
  ) : null;
}
