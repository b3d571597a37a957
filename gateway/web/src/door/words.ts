// How the door names shows and tickets.

import type { Show } from '../api/types.ts';
import { delay } from '../text/delay.ts';
import { categoryName } from '../ui/category.ts';
import { clockTime } from '../ui/time.ts';
import type { KnownTicket } from './verdict.ts';

export const startOf = ({ starts_at_local, delay_min }: Show): string =>
  clockTime(starts_at_local) + (delay_min ? ` (${delay.late(delay_min)})` : '');

export const showLine = (show: Show): string => `${startOf(show)} ${show.title}, ${show.hall_name}`;

export const categoryLabel = (ticket: KnownTicket): string =>
  ticket.category_label ?? categoryName(ticket.category, undefined);

/** "2 × Child", with the proof that they need. */
export function categories(tickets: KnownTicket[]): { label: string; proof: KnownTicket['proof'] }[] {
  const examples = new Map(tickets.filter(({ category }) => category).map(ticket => [ticket.category, ticket]));
  return [...examples].map(([code, ticket]) => ({
    label: `${tickets.filter(({ category }) => category === code).length} × ${categoryLabel(ticket)}`,
    proof: ticket.proof,
  }));
}
