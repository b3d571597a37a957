// What the door decides about a ticket, and the rules for deciding without the server. Pure functions.

import type { TicketClaims } from './token.ts';

export type Reason =
  | 'not-a-ticket'
  | 'wrong-show'
  | 'already-admitted'
  | 'canceled'
  | 'refunded'
  /** Neither the server nor this device can tell. */
  | 'unknown';

export interface Verdict {
  admitted: boolean;
  reason?: Reason;
  seat?: string | undefined;
  category?: string | undefined;
  /** When the ticket was used. */
  at?: string | undefined;
  /** The show that the ticket is for. */
  show?: string | undefined;
  /** The id of a ticket that was admitted. */
  ticket?: string | undefined;
  /** Decided by this device, because the server did not answer in time. */
  alone?: boolean;
}

/** A ticket as the device knows it. */
export interface KnownTicket {
  id: string;
  seat: string;
  category: string;
  reference: string;
  /** The code of the system that sold it. */
  barcode?: string | undefined;
  status: 'valid' | 'admitted' | 'canceled' | 'refunded';
  /** The visitor left and may enter again. */
  outside?: boolean;
  /** When this device admitted it. */
  at?: string | undefined;
}

/**
 * Decides by the signature, the show and the list of known tickets, in this order. A genuine ticket that is not in the
 * list was sold after the list was loaded.
 */
export function decideAlone(claims: TicketClaims | undefined, showId: string, known: KnownTicket | undefined): Verdict {
  if (!claims) return { admitted: false, reason: 'not-a-ticket', alone: true };
  // A ticket that was printed before its show moved names the old seat.
  const [seat, show] = [known?.seat ?? claims.seat, claims.show];
  if (show !== showId) return { admitted: false, reason: 'wrong-show', seat, show, alone: true };
  const category = known?.category;
  if (!known || known.status === 'valid' || (known.status === 'admitted' && known.outside)) {
    return { admitted: true, seat, category, alone: true };
  }
  const reason = known.status === 'admitted' ? 'already-admitted' : known.status;
  return { admitted: false, reason, seat, category, at: known.at, alone: true };
}
