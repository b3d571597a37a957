// Adds up the seats of shows. Pure functions.

import type { ShowOccupancy } from './types.ts';

export interface Seats {
  shows: ShowOccupancy[];
  seats: number;
  sold: number;
  /** Of all seats, so a large hall weighs more than a small one. Undefined without seats. */
  share: number | undefined;
}

export function seatsOf(shows: ShowOccupancy[]): Seats {
  const sum = (name: 'seats' | 'sold') => shows.reduce((sum, show) => sum + show[name], 0);
  const [seats, sold] = [sum('seats'), sum('sold')];
  return { shows, seats, sold, share: seats ? sold / seats : undefined };
}

/** The fullest first. */
export const seatsBy = (shows: ShowOccupancy[], key: 'movie_id' | 'hall_id'): Map<string, Seats> =>
  new Map(
    [...Map.groupBy(shows, show => show[key])]
      .map(([id, shows]) => [id, seatsOf(shows)] as const)
      .sort(([, a], [, b]) => (b.share ?? 0) - (a.share ?? 0)),
  );
