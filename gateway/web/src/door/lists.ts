// Loads what the device needs to decide without the server.

import { call, read } from '../api/client.ts';
import type { Ticket } from '../api/types.ts';
import { allPages } from '../staff/frame/lists.ts';
import { type DoorList, keepList, keptList, waitingAdmissions } from './memory.ts';
import type { KnownTicket } from './verdict.ts';

export async function loadList(id: string): Promise<DoorList> {
  const path = { id };
  const loadedAt = Date.now();
  const [show, { keys }, reservations] = await Promise.all([
    read('/v1/shows/{id}', { path }),
    read('/v1/tickets/keys'),
    allPages(cursor => call('get', '/v1/shows/{id}/reservations', { path, query: { limit: 200, cursor } })),
  ]);
  const tickets = reservations.flatMap(({ tickets, seats, reference }) =>
    tickets.map(({ id, seat, status, outside, barcode }): KnownTicket => {
      const category = seats.find(place => place.seat === seat)?.category ?? '';
      return { id, seat, status, outside, reference, category, barcode: barcode ?? undefined };
    }),
  );
  const list: DoorList = { id, show, keys, tickets, loadedAt };
  await addOwnAdmissions(list);
  await keepList(list);
  return list;
}

/** The server's list may lack what this device admitted while it was being loaded, or without a network. */
async function addOwnAdmissions(list: DoorList): Promise<void> {
  const [waiting, before] = await Promise.all([waitingAdmissions(), keptList(list.id)]);
  for (const ticket of list.tickets) {
    const waits = waiting.find(admission => admission.ticket === ticket.id);
    ticket.at = waits?.at ?? before?.tickets.find(({ id }) => id === ticket.id)?.at;
    if (ticket.at && ticket.status === 'valid') ticket.status = 'admitted';
  }
}

/** Records an admission in the list, also of a ticket that is not in it. */
export async function markAdmitted(
  list: DoorList,
  ticket: Pick<KnownTicket, 'id' | 'seat' | 'category'>,
  at: string,
): Promise<void> {
  const known = list.tickets.find(({ id }) => id === ticket.id);
  if (known) Object.assign(known, { status: 'admitted', outside: false, at });
  else list.tickets.push({ reference: '', ...ticket, status: 'admitted', at });
  await keepList(list);
}

/** Reads a ticket's state into the list, after its visitor left or its last scan was undone. */
export async function refreshTicket(list: DoorList, id: string): Promise<void> {
  const known = list.tickets.find(ticket => ticket.id === id);
  if (!known) return;
  const { status, outside } = (await call('get', '/v1/tickets/{id}', { path: { id } })) as Ticket;
  Object.assign(known, { status, outside, at: status === 'valid' ? undefined : known.at });
  await keepList(list);
}
