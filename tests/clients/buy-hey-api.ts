// Buys a ticket with a client from @hey-api/openapi-ts, saves its PDF and prints the reservation's id.

import { writeFile } from 'node:fs/promises';
import { client } from './hey/client.gen.js';
import { createPayment, createReservation, createToken, getReservation, getTicketPdf } from './hey/index.js';

async function buy() {
  const [baseUrl, username, password, show] = process.argv.slice(2);
  client.setConfig({ baseUrl });
  const tokens = await createToken({ body: { grant_type: 'password', username, password }, throwOnError: true });
  client.setConfig({ auth: tokens.data.access_token });

  const of = (id: string) => ({ path: { id }, throwOnError: true as const });
  const once = (id: string) => ({ ...of(id), headers: { 'Idempotency-Key': crypto.randomUUID() } });

  const { data: held } = await createReservation({ ...once(show), body: { best: { count: 1 } } });
  await createPayment({ ...once(held.id), body: { method: 'card', token: 'tok_ok' } });

  const { data: paid } = await getReservation(of(held.id));
  for (const { id } of paid.tickets) {
    const { data: pdf } = await getTicketPdf(of(id));
    await writeFile(`${id}.pdf`, new Uint8Array(await pdf.arrayBuffer()));
  }
  console.log(paid.id);
}

buy();
