// Reads lists that the API returns in pages.

import { call } from '../../api/client.ts';
import type { Cinema, Show } from '../../api/types.ts';
import { dayBounds } from './days.ts';

interface Page<T> {
  items: T[];
  next_cursor?: string | null;
}

/** Reads pages until the last one, or until `isEnough` is true of an item. */
export async function allPages<T>(
  load: (cursor: string | undefined) => Promise<Page<T>>,
  isEnough?: (last: T) => boolean,
): Promise<T[]> {
  const items: T[] = [];
  let cursor: string | undefined;
  do {
    const page = await load(cursor);
    items.push(...page.items);
    cursor = page.next_cursor ?? undefined;
  } while (cursor && !(isEnough && items.length && isEnough(items.at(-1)!)));
  return items;
}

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
