import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { test } from 'node:test';

import type { GiftCode } from '../../src/api/types.ts';
import { post } from './api.ts';
import { check } from './axe.ts';
import { visit } from './browser.ts';
import { newAddress, newCinema } from './fixtures.ts';

test('a guest sends a gift card with 3-D Secure, withdraws the consent to news, and downloads the data', async () => {
  const [cinema, recipient] = [await newCinema(), newAddress('ben')];
  const page = await visit(`/gift-cards/${cinema.id}`);
  const press = (name: string | RegExp) => page.getByRole('button', { name }).click();
  await page.getByLabel('Other', { exact: true }).check();
  await page.getByLabel('Amount in EUR').fill('30');
  await page.getByLabel('Someone else').check();
  await page.getByLabel('Recipient').fill(recipient);
  await page.getByLabel('Message').fill('See www.example.org');
  await page.getByLabel('Your name').fill('Ann');
  await page.getByLabel('Your email address').fill(newAddress('ann'));
  await press('Continue to payment');
  await page.getByText('Web addresses are not allowed').waitFor();
  await check(page, '/gift-cards');
  await page.getByLabel('Message').fill('<b>Enjoy</b>');
  await press('Continue to payment');

  assert.equal(await page.getByLabel('news and offers').isChecked(), false);
  await page.getByLabel('news and offers').check();
  await page.getByLabel('Card with 3-D Secure').check();
  await press(/^Pay 30,00/);
  await press('Confirm');
  const code = await page.locator('.gift-card code').textContent();
  await page.getByText('<b>Enjoy</b>').waitFor();
  await check(page, '/gift-orders');
  await page.getByText(`Sent to ${recipient}`).waitFor();
  const found = await post<GiftCode>('/v1/gift-codes/lookup', { cinema_id: cinema.id, code });
  assert.equal(found.gift_card?.balance.amount, 3000);

  await page.goto('/account');
  await press('Stop news');
  await page.getByText('Stopped on').waitFor();
  const [file] = await Promise.all([page.waitForEvent('download'), press('Download my data')]);
  const data = JSON.parse(await readFile(await file.path(), 'utf8')) as {
    orders: { gift_card: { code: string } }[];
    consents: { company_id: string }[];
  };
  assert.deepEqual(
    [data.orders.map(order => order.gift_card.code), data.consents.map(consent => consent.company_id)],
    [[code], [cinema.company_id]],
  );
});
