import assert from 'node:assert/strict';
import { test } from 'node:test';

import type { GiftCode } from '../../src/api/types.ts';
import { post } from './api.ts';
import { check } from './axe.ts';
import { giveName, seat, visit, visitAs, workAt } from './browser.ts';
import { newCinema, newShow } from './fixtures.ts';
import { codeOn, holdPrints, printed } from './till.ts';

test('a manager issues a gift card, and a customer pays with a voucher, that card and a bank card', async () => {
  const cinema = await newCinema();
  const show = await newShow({ cinema });
  const discount = { type: 'percent', value: 20 };
  const voucher = await post<GiftCode>(`/v1/cinemas/${cinema.id}/vouchers`, { discount, uses: 1 });
  const office = await visitAs('manager', '/staff/gift-codes');
  await workAt(office, cinema);
  await office.getByRole('rowheader', { name: '20% off a ticket' }).waitFor();
  await check(office, '/staff/gift-codes');
  await office.getByLabel('Amount in EUR').fill('6');
  await office.getByRole('button', { name: 'Issue gift card' }).click();
  const card = await office.locator('.new-code').textContent();
  await office.evaluate(holdPrints);
  await office.getByRole('button', { name: 'Print gift card' }).click();
  await printed(office, 'gift-card');
  assert.equal(await codeOn(office, 'gift-card'), card);

  const page = await visit(`/shows/${show}`);
  await seat(page, 'C', 3).click();
  await page.getByRole('button', { name: 'Continue to payment' }).click();
  await giveName(page);
  for (const [code, name] of [
    [voucher.code, /^Redeem/],
    [card, /^Use \D*6/],
  ] as const) {
    await page.getByRole('button', { name: 'Gift card or voucher' }).click();
    const dialog = page.getByRole('dialog');
    await dialog.getByLabel('Code').fill(code!);
    await dialog.getByRole('button', { name: 'Check code' }).click();
    await dialog.getByRole('button', { name }).click();
    await dialog.waitFor({ state: 'detached' });
  }
  for (const name of [/^Total 10,00/, /^Gift card −6,00/, /^Left to pay 4,00/])
    await page.getByRole('row', { name }).waitFor();
  await page.getByRole('button', { name: /^Pay \D*4[.,]00/ }).click();
  await page.getByRole('img', { name: 'QR code of seat C3' }).waitFor();
});
