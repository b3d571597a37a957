// What the door keeps on the device: shows with their tickets, and admissions that the server does not know yet.

import { type DBSchema, openDB } from 'idb';

import type { Show } from '../api/types.ts';
import type { PublicKey } from './token.ts';
import type { KnownTicket } from './verdict.ts';

export interface DoorList {
  /** The show's id. */
  id: string;
  show: Show;
  keys: PublicKey[];
  tickets: KnownTicket[];
  /** When the tickets were loaded, in milliseconds; 0 before that. */
  loadedAt: number;
}

/** An admission that is not uploaded. The server treats repeats under one nonce as one admission. */
export interface Admission {
  nonce: string;
  show: string;
  tickets: Pick<KnownTicket, 'id' | 'seat' | 'isAssumed'>[];
  /** The text of the QR code; absent if the ticket was found by its reference. */
  token?: string | undefined;
  at: string;
}

/** As version 2 stored it. */
type SingleAdmission = Omit<Admission, 'tickets'> & { ticket: string; seat: string };

interface Schema extends DBSchema {
  lists: { key: string; value: DoorList };
  admissions: { key: string; value: Admission | SingleAdmission };
}

const DAY_MS = 86_400_000;
const database = openDB<Schema>('door', 1, {
  upgrade(db) {
    db.createObjectStore('lists', { keyPath: 'id' });
    db.createObjectStore('admissions', { keyPath: 'nonce' });
  },
});

export const keepList = async (list: DoorList) => void (await (await database).put('lists', list));

/** Lists of the last day, sorted by start time. Older ones are deleted. */
export async function keptLists(): Promise<DoorList[]> {
  const db = await database;
  const lists = await db.getAll('lists');
  const isOld = ({ show }: DoorList) => Date.parse(show.ends_at) < Date.now() - DAY_MS;
  await Promise.all(lists.filter(isOld).map(({ id }) => db.delete('lists', id)));
  return lists.filter(list => !isOld(list)).sort((a, b) => (a.show.starts_at < b.show.starts_at ? -1 : 1));
}

export const keepAdmission = async (admission: Admission) => void (await (await database).put('admissions', admission));
export const forgetAdmission = async (nonce: string) => (await database).delete('admissions', nonce);

/** The oldest is first. */
export async function waitingAdmissions(): Promise<Admission[]> {
  const all = (await (await database).getAll('admissions')).sort((a, b) => a.at.localeCompare(b.at));
  return all.map(one => ('tickets' in one ? one : { ...one, tickets: [{ id: one.ticket, seat: one.seat }] }));
}
