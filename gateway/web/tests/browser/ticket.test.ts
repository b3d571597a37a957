import assert from 'node:assert/strict';
import { type JsonWebKey, randomUUID, verify } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';

import type { Show } from '../../src/api/types.ts';
import { get, here, post, put, until } from './api.ts';
import { check } from './axe.ts';
import { giveName, seat, visit } from './browser.ts';
import { now } from './clock.ts';
import { groupCode } from './door.ts';
import { brandedCinema, canReadPapers, read, readMail } from './papers.ts';
import { skipUnless } from './skip.ts';

const skip = skipUnless(
  canReadPapers,
  'the test of the ticket needs E2E_PYTHON, and the mails of a platform on this machine',
);

function assertHas(text: string, facts: string[]): void {
  for (const fact of facts) assert.ok(text.replace(/\s+/g, ' ').includes(fact), `${fact} in ${text}`);
}

/** What each code says, if the published key that it names has signed it. Any replica of a show may sign for a mail. */
async function signed(codes: string[]): Promise<string[]> {
  const { keys } = await get<{ keys: JsonWebKey[] }>('/v1/tickets/keys');
  return codes.map(code => {
    const bytes = Buffer.from(
      code.slice(2).replace(/./g, digit => 'BCDEFGHIJKLNRTUV'.indexOf(digit).toString(16)),
      'hex',
    );
    const key = keys.find(({ x }) => Buffer.from(x!, 'base64url').readUInt16BE() === bytes.readUInt16BE())!;
    const message = Buffer.concat([Buffer.from(`marquee-code:${code.slice(0, 2)}`), bytes.subarray(0, -64)]);
    assert.ok(verify(null, message, { key, format: 'jwk' }, bytes.subarray(-64)), code);
    return code.slice(0, 2) + bytes.subarray(2, -64).toString('hex');
  });
}

test('page, mail and PDF have one code, the same facts and the brand, whose texts stay text', { skip }, async () => {
  const [name, title, address] = ['Moon" <b@c.example>, <i>', 'Léon; <a href="//x.example">, II', '7 Elm St, Boston'];
  const host = `${randomUUID()}.example`;
  const shop = {
    name,
    colour: '#0b6e4f',
    host,
    sender: `tickets@${host}`,
    reply_to: `hello@${host}`,
    terms: 'Be kind.',
  };
  const page = await visit('/sign-in');
  const place = { address, country: 'US', currency: 'USD', time_zone: 'America/New_York' };
  const { cinema, showing } = await brandedCinema(page, shop, title, place);
  const start = new Date((Math.floor(now() / 3_600_000) + 4) * 3_600_000);
  const show = await post<Show>('/v1/shows', { ...showing, starts_at: start.toISOString() }, here);
  await page.goto(`/shows/${show.id}`);
  for (const number of [1, 2]) await seat(page, 'A', number).click();
  await page.getByRole('button', { name: 'Continue to payment' }).click();
  const email = await giveName(page);
  await page.getByRole('button', { name: 'Add Popcorn' }).click();
  await page.getByRole('button', { name: /^Pay \$29.50/ }).click();
  await page.getByRole('img', { name: 'QR code for everybody' }).waitFor();
  const id = /rsv_\w+/.exec(page.url())![0];
  const codes = [await groupCode(id)];
  const time = start.toLocaleTimeString('en-US', { timeZone: place.time_zone, timeStyle: 'short' }).replace(/\s/, ' ');
  const facts = [title, time, 'Studio', 'French', address, '1 × Popcorn'];
  assertHas(await page.locator('.ticket').innerText(), [...facts, 'Row A Seats 1, 2']);
  assert.equal(await page.getByRole('button', { name: /Wallet/ }).count(), 0, 'no wallet is set up');
  await page.emulateMedia({ colorScheme: 'dark' });
  assert.deepEqual(read('picture', await page.screenshot({ fullPage: true })), codes);

  const mail = await readMail(email, 'Your tickets');
  assert.equal(
    mail.types.map(type => type.split('/')[1]).join(' '),
    'mixed alternative plain related html jpeg jpeg png pdf calendar',
  );
  assert.deepEqual([mail.from, mail.reply_to], [[[name, shop.sender]], shop.reply_to]);
  assert.deepEqual(await signed(mail.codes), await signed(codes));
  assertHas(mail.text, [...facts, name, 'Seats: A1 A2', '$29.50']);
  const { uid, summary, location, dtstart, dtend } = mail.calendar;
  assert.deepEqual(
    [uid, summary, location, Date.parse(dtstart), Date.parse(dtend)],
    [`${id}@marquee`, title, `${cinema.name}, ${address}`, start.getTime(), start.getTime() + 100 * 60_000],
  );

  const download = async (name: string) => {
    const [file] = await Promise.all([page.waitForEvent('download'), page.getByRole('button', { name }).click()]);
    return readFileSync(await file.path());
  };
  for (const [ticket, receipt] of [mail.pdf, read('pdf', await download('PDF with receipt'))]) {
    assert.deepEqual([await signed(ticket!.codes), ticket!.pictures], [await signed(codes), 2]);
    assertHas(ticket!.text, [...facts.slice(1), name, host]);
    assertHas(receipt!.text, [title, '2 × Adult $25.00', 'Total $29.50', 'Tax 7 % $0.29']);
  }

  await put(`/v1/shows/${show.id}/delay`, { minutes: 15 });
  await page.reload();
  await page.getByText('Begins 15 min late').waitFor();
  assert.ok(Number(/SEQUENCE:(\d+)/.exec(String(await download('Add to calendar')))![1]) > mail.calendar.sequence);
  await page.getByText('Arriving separately?').click();
  await check(page, 'the ticket of a group');

  await until(() => page.evaluate(async () => !!(await caches.match('/reservations/saved', { ignoreVary: true }))));
  await page.context().setOffline(true);
  await page.reload();
  await page.getByText('You are offline.').waitFor();
  assertHas(await page.locator('.ticket').innerText(), [...facts, 'Begins 15 min late']);

  await page.goto('about:blank');
  await page.setContent(mail.html);
  assertHas(await page.locator('body').innerText(), [...facts, name]);
  const links = await page.locator('a').evaluateAll(all => all.map(link => (link as HTMLAnchorElement).hostname));
  assert.deepEqual(links, [host, host], 'the booking and the terms');
  assert.deepEqual(read('picture', await page.screenshot({ fullPage: true })), mail.codes);
});
