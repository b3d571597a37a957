import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';

import { barcodeIn } from '../../src/door/barcode.ts';
import { type PublicKey, verifyTicket } from '../../src/door/token.ts';
import { decideAlone, isReplaced, type KnownTicket, ticketsOfCode, whyClosed } from '../../src/door/verdict.ts';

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

test('the short codes of the server are read in any case, and not after a change', async () => {
  const file = new URL('../../../../regional/src/sales/tickets/short_codes.json', import.meta.url);
  const { public_key, ...codes } = JSON.parse(readFileSync(file, 'utf8')) as Record<string, string>;
  const keys = [key, { ...key, x: public_key! }];
  for (const [sub, code] of Object.entries(codes)) {
    const detail = sub.startsWith('tkt') ? { seat: 'Löge-3' } : { seat: '', count: 4 };
    assert.deepEqual(await verifyTicket(`]Q1${code.toLowerCase()}\r`, keys), {
      sub,
      show: `shw_${sub.slice(20)}`,
      ...detail,
    });
    const otherKind = (code.startsWith('TK') ? 'GR' : 'TK') + code.slice(2);
    for (const changed of [otherKind, code.slice(0, -2), code.replace('BEBE', 'BEBF')]) {
      assert.equal(await verifyTicket(changed, keys), undefined);
    }
    assert.equal(await verifyTicket(code, [key]), undefined);
  }
});

test('without the server, a genuine code admits those whom the list does not mark as used or void', () => {
  const ticket = (seat: string, status: KnownTicket['status'], outside = false) =>
    ({ id: seat, reservation_id: 'rsv_1', seat, status, outside, category: '', reference: '' }) satisfies KnownTicket;
  const known = [ticket('a', 'canceled'), ticket('b', 'admitted'), ticket('c', 'valid'), ticket('d', 'admitted', true)];
  const decide = (sub: string, list = known) => {
    const { reason, tickets } = decideAlone(ticketsOfCode(list, { ...claims, sub }));
    return reason ?? tickets.map(({ seat }) => seat).join();
  };
  const results = ['a', 'b', 'c', 'd', 'rsv_1', 'sold later'].map(sub => decide(sub));
  assert.deepEqual(results, ['canceled', 'already-admitted', 'c', 'd', 'c,d', 'C3']);
  assert.equal(decide('rsv_1', known.slice(0, 2)), 'already-admitted');
  assert.equal(ticketsOfCode(known, { ...claims, sub: 'rsv_2', count: 3 }).length, 3);
  const reissued = known.map(ticket => ({ ...ticket, edition: 2 }));
  const replaced = [0, 1, 2, 3].map(edition => isReplaced(reissued, { ...claims, sub: 'rsv_1', edition }));
  assert.deepEqual(replaced, [true, true, false, false]);
  assert.equal(isReplaced(reissued, { ...claims, sub: 'c' }), false);
});

test('a show admits from an hour before its start until its end, and at any time at its own door', () => {
  const at = (time: string) => `2030-01-01T${time}:00Z`;
  const show = { id: 's', cinema_id: 'c', status: 'scheduled', starts_at: at('20:00'), ends_at: at('22:00') } as const;
  const reasons = ['18:59', '19:00', '21:59', '22:00'].map(time =>
    whyClosed(show, { cinema: 'c' }, Date.parse(at(time))),
  );
  assert.deepEqual(reasons, ['too-early', undefined, undefined, 'over']);
  assert.equal(whyClosed(show, { cinema: 'c', show: 's' }, 0), undefined);
  assert.equal(whyClosed(show, { cinema: 'c', show: 'other' }, 0), 'wrong-show');
  assert.equal(whyClosed(show, { cinema: 'other' }, 0), 'wrong-show');
  assert.equal(whyClosed({ ...show, status: 'canceled' }, { cinema: 'c' }, 0), 'canceled');
});

test('an old barcode is the same however the scanner writes it', () => {
  assert.deepEqual([']E00000042\r\n', '0x-7', 'X7', '000'].map(barcodeIn), ['42', '0X7', 'X7', '']);
});
