import type { Show } from '../api/types.ts';

/** When the sale ends in a channel, in milliseconds. `Show::sale_ends_at` in regional/show decides. */
export function saleEndsAt(show: Show, channel: 'online' | 'counter'): number {
  const minutes = show.sale_ends_min?.[channel] ?? (channel === 'online' ? 0 : Infinity);
  return Math.min(Date.parse(show.starts_at) + minutes * 60_000, Date.parse(show.ends_at));
}
