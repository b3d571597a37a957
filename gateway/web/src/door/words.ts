// How the door names shows and tickets.

import type { Show } from '../api/types.ts';
import { categoryName } from '../ui/category.ts';
import { clockTime } from '../ui/time.ts';
import type { KnownTicket } from './verdict.ts';

export const showLine = (show: Show): string => `${clockTime(show.starts_at_local)} ${show.title}, ${show.hall_name}`;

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
