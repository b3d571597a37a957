// Which shows the screen in the foyer lists. Pure functions.

import type { Show } from '../api/types.ts';
import { beginsAt } from '../ui/sale.ts';

/** Latecomers look for their hall until this long after the advertising. */
const LINGER_MINUTES = 15;
/** With more, visitors would wait too long for the next shows to return. */
const MOST_PAGES = 2;

/** The next shows of the first business day that has any, by their real start, in pages of `rows`. */
export function pagesOf(shows: Show[], now: number, rows: number): Show[][] {
  const coming = shows
    .filter(show => now < beginsAt(show) + (show.advertising_min + LINGER_MINUTES) * 60_000)
    .sort((a, b) => beginsAt(a) - beginsAt(b));
  const ofDay = coming.filter(show => show.business_date === coming[0]!.business_date).slice(0, rows * MOST_PAGES);
  return [...Map.groupBy(ofDay, (_, at) => Math.floor(at / rows)).values()];
}
