// Finds the show and the tickets that a scanned or typed text means. It admits nobody.

import { call } from '../api/client.ts';
import { now } from '../api/clock.ts';
import type { Show } from '../api/types.ts';
import { barcodeIn } from './barcode.ts';
import { listOf, lists, loadShow, loadTickets, openLists } from './lists.ts';
import { PATIENCE_MS, SEARCH_MS, within } from './patience.ts';
import { readCode, type TicketClaims, verifyTicket } from './token.ts';
import { admits, isReplaced, type KnownTicket, type Post, ticketsOfCode, type Verdict, whyClosed } from './verdict.ts';

/** The visitors of one code or booking. */
export interface Party {
  show: Show;
  /** Their present state, from the device's list. */
  tickets: () => KnownTicket[];
  /** Absent if they were found by their booking's reference. */
  code?: string;
  /** Why this device alone must not admit them. */
  doubt?: 'not-a-ticket' | 'unknown' | undefined;
}

const ticketsOf = (show: string) => listOf(show)?.tickets ?? [];

/** A party whose show admits, or else the refusal. */
export async function identify(text: string, post: Post): Promise<Party | Verdict> {
  const claims = readCode(text)?.claims;
  const party = claims ? await signed(text, claims, post) : await unsigned(text, post);
  if (!isParty(party)) return party;
  const reason = whyClosed(party.show, post, now());
  if (reason) return { reason, show: party.show, tickets: party.tickets() };
  // Some of a group may have passed another door.
  if (party.tickets().length > 1) await within(PATIENCE_MS, loadTickets(party.show.id));
  if (claims && isReplaced(party.tickets(), claims)) return { reason: 'canceled', show: party.show, tickets: [] };
  return party;
}

export const isParty = (found: Party | Verdict): found is Party => typeof found.tickets === 'function';

async function signed(code: string, claims: TicketClaims, post: Post): Promise<Party | Verdict> {
  // The show may be new, or have another time now.
  if (!openLists(post).some(({ id }) => id === claims.show)) {
    await within(listOf(claims.show) ? PATIENCE_MS : SEARCH_MS, loadShow(claims.show, post));
  }
  const list = listOf(claims.show);
  const keys = (list ?? lists.value.at(-1))?.keys;
  const doubt = await verifyTicket(code, keys ?? []).then(
    genuine => (genuine ? undefined : ('not-a-ticket' as const)),
    () => 'unknown' as const,
  );
  if (!list) return { reason: keys ? (doubt ?? 'wrong-show') : 'unknown', tickets: [] };
  return { show: list.show, tickets: () => ticketsOfCode(ticketsOf(list.id), claims), code, doubt };
}

/** An imported barcode, or a booking's reference. */
async function unsigned(text: string, post: Post): Promise<Party | Verdict> {
  const known = listed(text, post);
  if (known) return known;
  const isAnswered = await within(SEARCH_MS, loadNewer(text, post));
  return listed(text, post) ?? { reason: 'not-a-ticket', tickets: [], alone: !isAnswered };
}

const referenceIn = (text: string) => text.replace(/[\s#-]/g, '').toUpperCase();

function listed(text: string, post: Post): Party | undefined {
  const [barcode, reference] = [barcodeIn(text), referenceIn(text)];
  const parties = lists.value.flatMap(({ id, show }): Party[] => [
    { show, tickets: () => ticketsOf(id).filter(ticket => ticket.barcode === barcode), code: text },
    { show, tickets: () => ticketsOf(id).filter(ticket => !ticket.isAssumed && ticket.reference === reference) },
  ]);
  const found = parties.filter(party => party.tickets().length);
  const open = found.filter(({ show }) => !whyClosed(show, post, now()));
  return open.find(party => party.tickets().some(admits)) ?? open[0] ?? found.at(-1);
}

/** The booking may be newer than the lists, or belong to a show that the device lacks. False without an answer. */
async function loadNewer(ticket: string, post: Post): Promise<boolean> {
  const lookUp = async () => {
    const path = { id: listOf(post.show)?.show.cinema_id ?? post.cinema };
    const [first] = (await call('post', '/v1/cinemas/{id}/ticket-lookup', { path, body: { ticket } })).items;
    if (first) await loadShow(first.show_id, { ...post, show: first.show_id });
  };
  const shows = /^\w{4,12}$/.test(referenceIn(ticket)) ? openLists(post) : [];
  const results = await Promise.allSettled([lookUp(), ...shows.map(({ id }) => loadTickets(id))]);
  return results.every(({ status }) => status === 'fulfilled');
}
