// Buys a ticket with types from openapi-typescript, saves its PDF and prints the reservation's id.

import { writeFile } from 'node:fs/promises';
import createClient, { type Client } from 'openapi-fetch';
import type { components, paths } from './schema.js';

type Schemas = components['schemas'];

function ok<T>({ data, error }: { data?: T; error?: Schemas['ProblemDetails'] }): T {
  if (data === undefined) throw new Error(`${error?.code}: ${error?.detail}`);
  return data;
}

async function buy() {
  const [baseUrl, username, password, show] = process.argv.slice(2);
  const tokens = ok(
    await createClient<paths>({ baseUrl }).POST('/v1/auth/token', {
      headers: { 'Content-Type': 'application/x-www-form-urlencoded' },
      body: { grant_type: 'password', username, password },
    }),
  );
  const api = createClient<paths>({ baseUrl, headers: { Authorization: `Bearer ${tokens.access_token}` } });
  const once = (id: string) => ({ path: { id }, header: { 'Idempotency-Key': crypto.randomUUID() } });

  const held = ok(await api.POST('/v1/shows/{id}/reservations', { params: once(show), body: { best: { count: 1 } } }));
  ok(await api.POST('/v1/reservations/{id}/payments', { params: once(held.id), body: { method: 'card', token: 'tok_ok' } }));

  const paid = ok(await api.GET('/v1/reservations/{id}', { params: { path: { id: held.id } } }));
  for (const { id } of paid.tickets) {
    const pdf = ok(await api.GET('/v1/tickets/{id}.pdf', { params: { path: { id } }, parseAs: 'arrayBuffer' }));
    await writeFile(`${id}.pdf`, new Uint8Array(pdf));
  }
  console.log(paid.id);
}

buy();

/** Never called: the compiler checks that the types reject these mistakes. */
export function mistakes(api: Client<paths>, paid: Schemas['ReservationView']) {
  // @ts-expect-error: the path does not exist
  api.GET('/v1/nothing');
  // @ts-expect-error: clients cannot set a price
  ({ best: { count: 1 }, price: 1 }) satisfies Schemas['NewReservation'];
  // @ts-expect-error: either `seats` or `best`
  ({ best: { count: 1 }, seats: [{ seat: 'A1' }] }) satisfies Schemas['NewReservation'];
  // @ts-expect-error: amounts are numbers
  paid.total.amount satisfies string;
}
