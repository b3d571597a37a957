// A cinema's shows, as staff see them.

import { call } from '../../api/client.ts';
import { allPages } from '../../api/pages.ts';
import type { Cinema, Show } from '../../api/types.ts';
import { dayBounds } from './days.ts';

/** Shows that start in this period, past and private ones included. Drafts are left out. */
export async function showsBetween({ id }: Cinema, from: string, to?: string): Promise<Show[]> {
  const shows = await allPages(cursor =>
    call('get', '/v1/cinemas/{id}/shows', { path: { id }, query: { from, to, limit: 200, cursor } }),
  );
  return shows.filter(show => show.visibility !== 'draft');
}

export function showsOn(cinema: Cinema, day: string): Promise<Show[]> {
  const { from, to } = dayBounds(cinema.time_zone, day);
  return showsBetween(cinema, from, to);
}
