// This browser as an enrolled device: its secret, and the session of whoever works at it. Nothing here needs `global`.

import { networkProblem, Problem, problemOf } from '../../api/problem.ts';
import { replaceSession, visitor } from '../../api/session.ts';
import { store, stored } from '../../api/storage.ts';
import { createStore } from '../../api/store.ts';
import type { Cinema } from '../../api/types.ts';
import { noteInput } from './idle.ts';

export type Job = 'till' | 'door';

export interface Device {
  id: string;
  name: string;
  job: Job;
  secret: string;
  cinema_id: string;
  /** As it was last read, for a start without a network. */
  cinema?: Cinema;
}

export interface Cashier {
  id: string;
  name: string;
}

interface Session {
  access_token: string;
  session_id: string;
  cashier?: Cashier;
}

/** A dead network must not keep a scanner from deciding by itself. */
const PATIENCE_MS = 15_000;

export const device = createStore(stored<Device>('localStorage', 'device'));
/** It survives a reload, but not the end of the browser. */
export const session = createStore(stored<Session>('sessionStorage', 'device-session'));
device.subscribe(() => store('localStorage', 'device', device.value));
session.subscribe(() => store('sessionStorage', 'device-session', session.value));

export const pageOf = (job: Job) => `/staff/${job}`;

/** `call` would ask for a token first. */
async function post<T>(call: string, body: object = {}): Promise<T> {
  if (!device.value) throw new Problem(401, { code: 'unknown-device' });
  const { cinema_id, secret } = device.value;
  const response = await fetch(`/v1/cinemas/${cinema_id}/device/${call}`, {
    method: 'POST',
    headers: { 'content-type': 'application/json' },
    body: JSON.stringify({ secret, ...body }),
    signal: AbortSignal.timeout(PATIENCE_MS),
  }).catch(() => {
    throw networkProblem();
  });
  if (response.ok) return (response.status === 204 ? undefined : await response.json()) as T;
  const problem = await problemOf(response);
  // Another tab may have enrolled the browser again.
  if (problem.code === 'unknown-device' && stored<Device>('localStorage', 'device')?.secret === secret) {
    device.set(undefined);
  }
  throw problem;
}

export const listCashiers = async () => (await post<{ items: Cashier[] }>('cashiers')).items;

export async function signIn(cashier: Cashier, pin: string): Promise<void> {
  session.set({ ...(await post<Session>('sign-in', { cashier: cashier.id, pin })), cashier });
  noteInput();
}

/** Locks the screen at once. If the region does not hear of it, the next sign-in ends the session there. */
export function lock(): void {
  const ended = session.value;
  session.set(undefined);
  if (ended) post('sign-out', { session_id: ended.session_id }).catch(() => undefined);
}

async function deviceToken(rejected?: string): Promise<string> {
  if (rejected && session.value?.access_token === rejected) session.set(undefined);
  if (!session.value && device.value?.job === 'door') session.set(await post<Session>('sign-in'));
  if (!session.value) throw new Problem(401, { code: 'unauthorized' });
  return session.value.access_token;
}

/** Who works here. A scanner stands for itself. */
export const worker = (): Cashier | undefined => (device.value?.job === 'door' ? device.value : session.value?.cashier);

/** From now on, `call` and `visitor` are those of the device, whoever signs in to an account in another tab. */
export function actAsDevice(): void {
  replaceSession(deviceToken);
  const follow = () => {
    const person = worker();
    if (visitor.value?.id === person?.id) return;
    visitor.set(person && { id: person.id, username: person.name, guest: false, roles: [] });
  };
  for (const source of [visitor, session, device]) source.subscribe(follow);
  visitor.set(undefined);
}
