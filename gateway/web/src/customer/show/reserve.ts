// Turns a selection into a reservation, or changes one that is not paid yet.

import { once } from '../../api/attempt.ts';
import { call } from '../../api/client.ts';
import type { Problem } from '../../api/problem.ts';
import type { components } from '../../api/schema.d.ts';
import { store } from '../../api/storage.ts';
import type { Reservation, WantedSeat } from '../../api/types.ts';
import { keepSelection, namedSeats } from './kept.ts';
import { partyOf, type Selection } from './selection.ts';

type Best = components['schemas']['BestSeats'];

/** The suggested seats. The reservation's page explains the difference if the show assigned others. */
export interface Suggested {
  seats: string[];
}

export async function hold(showId: string, wanted: { seats: WantedSeat[] } | { best: Best }): Promise<Reservation> {
  // Staff who buy here are customers too.
  const body = { ...wanted, guest: false };
  const reservation = await once(`reserve.${showId}`, body, key =>
    call('post', '/v1/shows/{id}/reservations', { path: { id: showId }, body, key }),
  );
  store('sessionStorage', `held.${showId}`, reservation.id);
  return reservation;
}

export const changeTo = (id: string, seats: WantedSeat[]): Promise<Reservation> =>
  call('patch', '/v1/reservations/{id}', { path: { id }, body: { seats } });

/** `change` is the reservation that gets the seats instead of a new one. */
export async function reserve(showId: string, selection: Selection, change?: Reservation): Promise<Reservation> {
  const [seats, categories] = [namedSeats(selection), partyOf(selection)];
  const best = selection.isSuggested && {
    count: categories.length,
    type: selection.seats[0]?.seat.type ?? null,
    // During an upgrade, regions with the previous release know only `category`.
    ...(new Set(categories).size > 1 ? { categories } : { category: categories[0]! }),
  };
  // All visitors see the same suggestion. With `best` the show assigns free seats itself, so concurrent buyers do not
  // conflict.
  const reservation = await (change
    ? changeTo(change.id, seats)
    : hold(showId, best ? { best } : { seats }).catch((problem: Problem) => {
        // The previous release seats a mixed party only by name.
        if (best && problem.status === 422) return hold(showId, { seats });
        throw problem;
      }));
  store('sessionStorage', `suggested.${reservation.id}`, { seats: seats.map(({ seat }) => seat) } satisfies Suggested);
  keepSelection(showId);
  return reservation;
}
