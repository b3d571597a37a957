import assert from 'node:assert/strict';
import { test } from 'node:test';

import { ticketOfBarcode } from '../../src/door/barcode.ts';
import { type PublicKey, verifyTicket } from '../../src/door/token.ts';
import { decideAlone, type KnownTicket } from '../../src/door/verdict.ts';

const pair = (await crypto.subtle.generateKey('Ed25519', true, ['sign', 'verify'])) as CryptoKeyPair;
const key = { ...(await crypto.subtle.exportKey('jwk', pair.publicKey)), kid: 'k1' } as unknown as PublicKey;
const part = (value: object) => Buffer.from(JSON.stringify(value)).toString('base64url');

async function sign(claims: object, head: object = { typ: 'ticket+jwt', alg: 'EdDSA', kid: 'k1' }): Promise<string> {
  const text = `${part(head)}.${part(claims)}`;
  const signature = await crypto.subtle.sign('Ed25519', pair.privateKey, Buffer.from(text));
  return `${text}.${Buffer.from(signature).toString('base64url')}`;
}
const claims = { aud: 'marquee-ticket', sub: 'tkt_1', show: 'shw_1', seat: 'C3' };

test('only genuine tickets are verified', async () => {
  const token = await sign(claims);
  for (const text of [token, `${token}\r\n`, `\ufeff${token}\u001d`, `]Q1${token}`, token.replace('.', '.\n')]) {
    assert.equal((await verifyTicket(text, [key]))?.seat, 'C3', JSON.stringify(text));
  }
  assert.equal(await verifyTicket(token, []), undefined);
  assert.equal(await verifyTicket('https://example.org', [key]), undefined);
  assert.equal(await verifyTicket(await sign({ ...claims, aud: 'marquee' }), [key]), undefined);
  assert.equal(await verifyTicket(await sign(claims, { typ: 'JWT', alg: 'EdDSA', kid: 'k1' }), [key]), undefined);
  const [head, , signature] = token.split('.');
  assert.equal(await verifyTicket(`${head}.${part({ ...claims, seat: 'A1' })}.${signature}`, [key]), undefined);
});

test('without the server: signature, show, then the list of known tickets', () => {
  const known: KnownTicket = { id: 'tkt_1', seat: 'C3', category: 'adult', reference: 'X', status: 'valid' };
  const reason = (...args: Parameters<typeof decideAlone>) => {
    const { admitted, reason, alone } = decideAlone(...args);
    assert.ok(alone);
    return admitted ? 'admitted' : reason;
  };
  assert.equal(reason(undefined, 'shw_1', undefined), 'not-a-ticket');
  assert.equal(reason(claims, 'shw_2', undefined), 'wrong-show');
  assert.equal(reason(claims, 'shw_1', known), 'admitted');
  // Sold after the list was loaded.
  assert.equal(reason(claims, 'shw_1', undefined), 'admitted');
  assert.equal(reason(claims, 'shw_1', { ...known, status: 'admitted' }), 'already-admitted');
  assert.equal(reason(claims, 'shw_1', { ...known, status: 'admitted', outside: true }), 'admitted');
  assert.equal(reason(claims, 'shw_1', { ...known, status: 'canceled' }), 'canceled');
});

test('an old barcode finds a ticket that still admits, however the scanner writes it', () => {
  const ticket = (id: string, status: KnownTicket['status'], barcode?: string) =>
    ({ id, status, barcode, seat: id, category: '', reference: '' }) satisfies KnownTicket;
  const tickets = [
    ticket('a', 'canceled', '42'),
    ticket('b', 'admitted', '42'),
    ticket('c', 'valid', '42'),
    ticket('d', 'valid', '0X7'),
    ticket('e', 'valid'),
  ];
  const found = [']E00000042\r\n', '0x-7', 'X7', '000', ''].map(text => ticketOfBarcode(tickets, text)?.id);
  assert.deepEqual(found, ['c', 'd', undefined, undefined, undefined]);
  assert.equal(ticketOfBarcode(tickets.slice(0, 2), '42')?.id, 'b');
});
