// The shows and tickets with which the device decides without the server, and how they are kept current.

import { call, read } from '../api/client.ts';
import { now } from '../api/clock.ts';
import { allPages } from '../api/pages.ts';
import { createStore } from '../api/store.ts';
import type { Show } from '../api/types.ts';
import { type DoorList, keepList, keptLists, waitingAdmissions } from './memory.ts';
import { type KnownTicket, type Post, whyClosed } from './verdict.ts';

/** The device has the shows of this time ahead, so that an evening can go on without a network. */
const AHEAD_MS = 16 * 3_600_000;
/** How old the tickets of a show may get before it admits. */
const LATER_SHOWS_MS = 15 * 60_000;

/** The earliest show is first. */
export const lists = createStore<DoorList[]>([]);
export const listOf = (show: string | undefined) => lists.value.find(({ id }) => id === show);
export const openLists = (post: Post) => lists.value.filter(({ show }) => !whyClosed(show, post, now()));

const restored = keptLists().then(kept => lists.set(kept));

async function put(list: DoorList): Promise<void> {
  const order = ({ show }: DoorList) => show.starts_at + show.hall_name;
  const all = [...lists.value.filter(({ id }) => id !== list.id), list];
  lists.set(all.sort((a, b) => order(a).localeCompare(order(b))));
  await keepList(list);
}

async function putShows(shows: Show[]): Promise<void> {
  const [{ keys }] = await Promise.all([read('/v1/tickets/keys'), restored]);
  await Promise.all(shows.map(show => put({ tickets: [], loadedAt: 0, ...listOf(show.id), id: show.id, show, keys })));
}

/** Loads a show, and its tickets if it admits here. */
export async function loadShow(id: string, post: Post): Promise<void> {
  await putShows([await read('/v1/shows/{id}', { path: { id } })]);
  if (openLists(post).some(list => list.id === id)) await loadTickets(id);
}

export async function loadTickets(id: string): Promise<void> {
  const loadedAt = Date.now();
  const waiting = (await waitingAdmissions()).flatMap(({ tickets }) => tickets.map(ticket => ticket.id));
  const loaded = await allPages(cursor =>
    call('get', '/v1/shows/{id}/door-list', { path: { id }, query: { limit: 200, cursor } }),
  );
  const list = listOf(id);
  if (!list) return;
  // The server's list lacks what this device has not uploaded, and may lack what it did in the meantime.
  const own = list.tickets.filter(ticket => waiting.includes(ticket.id) || (ticket.changedAt ?? 0) >= loadedAt);
  await put({ ...list, tickets: merged(loaded, own), loadedAt });
}

/** Loads the shows, then the tickets of those that admit, then of later ones. A failing show holds up no other. */
export async function refresh(post: Post): Promise<void> {
  if (post.show) await loadShow(post.show, post);
  const query = { running: true, to: new Date(now() + AHEAD_MS).toISOString(), limit: 200 };
  const listed = await allPages(cursor =>
    call('get', '/v1/cinemas/{id}/shows', { path: { id: post.cinema }, query: { ...query, cursor } }),
  );
  const shows = listed.filter(({ visibility }) => visibility !== 'draft');
  await putShows(shows);
  // An open show that is not listed has moved to another day.
  const load = ({ id }: DoorList) => (shows.some(show => show.id === id) ? loadTickets(id) : loadShow(id, post));
  if (!post.show) await Promise.allSettled(openLists(post).map(load));
  for (const { id } of shows) {
    const isOld = Date.now() - (listOf(id)?.loadedAt ?? 0) > LATER_SHOWS_MS;
    if (isOld) await loadTickets(id).catch(() => undefined);
  }
}

/** The real tickets of a booking replace its assumed ones. */
function merged(tickets: KnownTicket[], newer: KnownTicket[]): KnownTicket[] {
  const all = [...new Map([...tickets, ...newer].map(ticket => [ticket.id, ticket])).values()];
  const real = new Set(all.filter(({ isAssumed }) => !isAssumed).map(ticket => ticket.reservation_id));
  return all.filter(ticket => !(ticket.isAssumed && real.has(ticket.reservation_id)));
}

/** Records the new state of these tickets. */
export async function remember(show: string, tickets: KnownTicket[]): Promise<void> {
  const list = listOf(show);
  const changed = tickets.map(ticket => ({ ...ticket, changedAt: Date.now() }));
  if (list) await put({ ...list, tickets: merged(list.tickets, changed) });
}

/** Records what the server says, except about tickets whose admission it does not have yet. */
export async function rememberAnswer(show: string, answer: Record<'tickets' | 'others', KnownTicket[]>): Promise<void> {
  const waiting = (await waitingAdmissions()).flatMap(({ tickets }) => tickets.map(({ id }) => id));
  await remember(show, [...answer.tickets, ...answer.others.filter(({ id }) => !waiting.includes(id))]);
}
