import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Page } from 'playwright-core';

import type { Reservation, SeatLayout } from '../../src/api/types.ts';
import { bestSeats } from '../../src/seat-map/best.ts';
import { createHall } from '../../src/seat-map/seats.ts';
import { get, post, until } from './api.ts';
import { check } from './axe.ts';
import { giveName, visit } from './browser.ts';
import { newAddress, newShow, sell } from './fixtures.ts';
import { longTest } from './long.ts';
import { canReadMails, mailTo } from './platform.ts';

const PHONE = { viewport: { width: 390, height: 664 }, hasTouch: true, isMobile: true };
const button = (page: Page, name: string | RegExp) => page.getByRole('button', { name });

async function atCheckout(page: Page): Promise<string[]> {
  await button(page, 'Continue to payment').click();
  await giveName(page);
  await page.getByText('Your seats are held for').waitFor();
  return page.locator('.seats tbody th').allInnerTexts();
}

test('a family on a phone pays the child’s price, corrects its address, and learns about its refund', async () => {
  const page = await visit(`/shows/${await newShow()}`, PHONE);
  await page.locator('.pay', { hasText: /F10, F11.*25,00/ }).waitFor();
  const [child, bar] = [
    (await button(page, 'One more: Child').boundingBox())!,
    (await page.locator('.pay').boundingBox())!,
  ];
  assert.ok(child.y + child.height <= bar.y && bar.y + bar.height <= PHONE.viewport.height + 1, 'both are in sight');
  await button(page, 'One more: Child').tap();
  await page.reload();
  await page.locator('.pay', { hasText: '33,00' }).waitFor();
  await button(page, 'Continue to payment').tap();

  const meant = newAddress('joerg').replace(/org$/, 'com');
  await page.getByLabel('Name').fill('Jörg Example');
  await page.getByLabel('Email address').fill(meant.replace(/com$/, 'con'));
  await button(page, `Did you mean ${meant}?`).waitFor();
  await page.keyboard.press('Enter');
  await page.getByText(/Tickets go to: \S+\.con/).waitFor();
  await button(page, `Did you mean ${meant}?`).tap();
  await button(page, 'Send the tickets there').tap();
  await page.getByText(`Tickets go to: ${meant}`).waitFor();
  await page.getByText('If you cancel: 100% back until 2 hours before the start.').waitFor();
  assert.equal(await page.getByRole('checkbox').isChecked(), false);
  await button(page, /^Pay 33,00/).tap();
  if (canReadMails) await until(async () => !!mailTo(meant, 'Your tickets'));

  await button(page, 'Cancel tickets').tap();
  await button(page, 'Cancel now').tap();
  await page.getByText(/You get 33,00\s€ back, the way you paid/).waitFor();
});

test('visitors with the same suggestion get different seats, and the next is offered the waiting list', async () => {
  const show = await newShow({ grid: { rows: 1, seats: 6 } });
  const [buyer, watcher] = [await visit(`/shows/${show}`), await visit(`/shows/${show}`)];
  await button(watcher, 'Remove seat A3').waitFor();
  // Somebody else is quicker while the request is on its way.
  await buyer.route('**/v1/shows/*/reservations', route => sell(show, 2).then(() => route.continue()), { times: 1 });
  assert.deepEqual(await atCheckout(buyer), ['A1', 'A2']);
  await buyer.getByText('A3 and A4 had just been taken.').waitFor();
  await button(watcher, 'Remove seat A6').waitFor();
  await sell(show, 1);
  await watcher.getByText('Only 1 seat is left.').waitFor();
  const link = watcher.getByRole('link', { name: 'Join the waiting list' });
  assert.equal(await link.getAttribute('href'), `/waiting/${show}?seats=2`);
});

test('the page suggests the seats that the show assigns, until the hall is full', async () => {
  const show = await newShow({ grid: { rows: 5, seats: 9 } });
  const hall = createHall((await get<SeatLayout>(`/v1/shows/${show}/seats?format=layout`)).seats);
  const taken: string[] = [];
  for (const count of [2, 3, 1, 5, 2, 4, 6, 2, 5, 7, 3, 5]) {
    const suggested = bestSeats(hall, count, 'standard', ({ name }) => !taken.includes(name)).map(({ name }) => name);
    const { seats } = await post<Reservation>(`/v1/shows/${show}/reservations`, { best: { count }, guest: true });
    assert.deepEqual(suggested.sort(), seats.map(({ seat }) => seat).sort());
    taken.push(...suggested);
  }
});

longTest('a guest with an old session gets the same seats under another address', async () => {
  const page = await visit(`/shows/${await newShow()}`);
  const [seats, first, address] = [await atCheckout(page), page.url(), newAddress('other')];
  await page.route('**/v1/me', route =>
    route.request().method() === 'PATCH'
      ? route.fulfill({ status: 403, json: { code: 'password-required' } })
      : route.continue(),
  );
  await button(page, 'Correct the address').click();
  await page.getByLabel('Email address').fill(address);
  await button(page, 'Send the tickets there').click();
  await check(page, 'correction of the address');
  await button(page, 'Hold the seats again').click();
  await page.getByText(`Tickets go to: ${address}`).waitFor();
  assert.notEqual(page.url(), first);
  assert.deepEqual(await page.locator('.seats tbody th').allInnerTexts(), seats);
});

longTest('a guest who corrects the address after paying gets another code, on the page and by mail', async () => {
  const [page, address] = [await visit(`/shows/${await newShow()}`), newAddress('right')];
  await atCheckout(page);
  await button(page, /^Pay/).click();
  const code = () => page.locator('main img[src^="data:image/svg"]').first().getAttribute('src');
  const old = await code();
  await button(page, 'Correct the address').click();
  await page.getByRole('dialog').getByLabel('Email address').fill(address);
  await Promise.all([page.waitForEvent('load'), button(page, 'Send the tickets there').click()]);
  await page.getByText(address).waitFor();
  await until(async () => (await code()) !== old);
  if (canReadMails) await until(async () => !!mailTo(address, 'Your tickets'));
});

longTest('a cinema without online payment offers the counter instead of a card', async () => {
  const page = await visit(`/shows/${await newShow()}`);
  await page.route('**/payment-options', route => route.fulfill({ json: { provider: 'stripe', counter_only: true } }));
  await atCheckout(page);
  await button(page, 'Reserve and pay at the counter').waitFor();
  assert.equal(await button(page, /^Pay/).count(), 0);
});

longTest('a refusal is explained by its reason', async () => {
  const page = await visit(`/shows/${await newShow()}`);
  await atCheckout(page);
  await post(`/v1${new URL(page.url()).pathname}/cancel`, {});
  await page.route(/\/v1\/reservations\/[^/]+$/, route => route.fulfill({ status: 500, json: {} }));
  await button(page, /^Pay/).click();
  await page.getByRole('alert').getByText('This booking has been canceled.').waitFor();
});
