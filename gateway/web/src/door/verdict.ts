// What the door decides about tickets, and the rules for deciding without the server. Pure functions.

import type { components } from '../api/schema.d.ts';
import type { Show } from '../api/types.ts';
import type { TicketClaims } from './token.ts';

export type Reason =
  | 'not-a-ticket'
  | 'wrong-show'
  | 'too-early'
  | 'over'
  | 'already-admitted'
  | 'canceled'
  | 'refunded'
  /** Neither the server nor this device can tell. */
  | 'unknown';

export type KnownTicket = components['schemas']['DoorTicket'] & {
  /** Stands for a ticket that was sold after the list was loaded. Only its code tells something about it. */
  isAssumed?: boolean;
  /** When this device last changed it, by its own clock. */
  changedAt?: number;
};

export interface Verdict {
  /** Absent if the visitors may enter. */
  reason?: Reason | undefined;
  show?: Show | undefined;
  /** Those that were admitted, or refused. */
  tickets: KnownTicket[];
  /** How many of the chosen visitors have no ticket any more. */
  missing?: number;
  /** When the ticket was used. */
  at?: string | null | undefined;
  /** Decided by this device, because the server did not answer in time. */
  alone?: boolean;
}

/** Where the usher stands: in the foyer of a cinema, or at the door of one show. */
export interface Post {
  cinema: string;
  show?: string | undefined;
}

/** As `Show::is_door_open` of the server. */
const DOORS_OPEN_MS = 60 * 60_000;

/** Why the show does not admit here and now. */
export function whyClosed(
  show: Pick<Show, 'id' | 'cinema_id' | 'status' | 'starts_at' | 'ends_at'>,
  post: Post,
  now: number,
): Reason | undefined {
  if (post.show ? show.id !== post.show : show.cinema_id !== post.cinema) return 'wrong-show';
  if (show.status === 'canceled') return 'canceled';
  if (post.show) return undefined;
  if (now < Date.parse(show.starts_at) - DOORS_OPEN_MS) return 'too-early';
  return now < Date.parse(show.ends_at) ? undefined : 'over';
}

export const isVoid = ({ status }: KnownTicket): boolean => status === 'canceled' || status === 'refunded';
export const isInside = ({ status, outside }: KnownTicket): boolean => status === 'admitted' && !outside;
export const admits = (ticket: KnownTicket): boolean => !isVoid(ticket) && !isInside(ticket);

/** The tickets of a genuine code. Those that the list lacks were sold after it was loaded. */
export function ticketsOfCode(known: KnownTicket[], { sub, seat, count }: TicketClaims): KnownTicket[] {
  const listed = known.filter(({ id, reservation_id }) => id === sub || reservation_id === sub);
  if (listed.length) return listed;
  const assumed = { seat, category: '', reference: '', status: 'valid', outside: false, isAssumed: true } as const;
  if (count === undefined) return [{ ...assumed, id: sub, reservation_id: '' }];
  return Array.from({ length: count }, (_, at) => ({ ...assumed, id: `${sub}/${at}`, reservation_id: sub }));
}

/** Whether the group has got a newer code, because its mail went to a wrong address. */
export const isReplaced = (known: KnownTicket[], { sub, edition = 0 }: TicketClaims): boolean =>
  known.some(ticket => ticket.reservation_id === sub && (ticket.edition ?? 0) > edition);

/** Admits those that the list does not mark as used or void. */
export function decideAlone(tickets: KnownTicket[]): Verdict {
  if (tickets.some(admits)) return { tickets: tickets.filter(admits), alone: true };
  const inside = tickets.filter(isInside);
  if (inside[0]) return { reason: 'already-admitted', tickets: inside, at: inside[0].admitted_at, alone: true };
  return {
    reason: tickets.some(({ status }) => status === 'refunded') ? 'refunded' : 'canceled',
    tickets,
    alone: true,
  };
}
