import type { Show } from '../api/types.ts';

/** The start with its delay, in milliseconds. */
export const beginsAt = (show: Show): number => Date.parse(show.starts_at) + (show.delay_min ?? 0) * 60_000;

/** When the sale ends in a channel, in milliseconds. `Show::sale_ends_at` in regional/domain decides. */
export function saleEndsAt(show: Show, channel: 'online' | 'counter'): number {
  const minutes = show.sale_ends_min?.[channel] ?? (channel === 'online' ? 0 : Infinity);
  return Math.min(beginsAt(show) + minutes * 60_000, Date.parse(show.ends_at));
}

/** What applies if the price card states nothing. */
export const USUAL_COUNTER_TERMS = { online: false, release_min: 30, quota_percent: 50 };

/** When seats that wait for payment at the counter return to sale, in milliseconds. */
export function counterDeadline(show: Show): number {
  const { release_min } = show.terms?.pay_at_counter ?? USUAL_COUNTER_TERMS;
  return Math.min(beginsAt(show) - release_min * 60_000, saleEndsAt(show, 'counter'));
}
