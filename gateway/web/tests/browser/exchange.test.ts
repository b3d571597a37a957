import { test } from 'node:test';

import { check } from './axe.ts';
import { giveName, seat, visit } from './browser.ts';
import { newFilm, newShow } from './fixtures.ts';

test('a guest exchanges a ticket for a dearer showing and pays the difference', async () => {
  const film = await newFilm();
  const [first, second] = [await newShow({ film }), await newShow({ film, price: 1500 })];
  const page = await visit(`/shows/${first}`);
  await seat(page, 'D', 3).click();
  await page.getByRole('button', { name: 'Continue to payment' }).click();
  await giveName(page);
  await page.getByRole('button', { name: /^Pay/ }).click();
  await page.getByRole('img', { name: 'QR code of seat D3' }).waitFor();
  const old = page.url();

  await page.getByRole('button', { name: 'Exchange' }).click();
  await page.getByLabel('Showing').selectOption(second);
  // The price distinguishes the second show's map from the first.
  await page.getByRole('gridcell', { name: /^Row A, seat 1,.*15[.,]00/ }).press('Space');
  await page.getByText(/To pay: \D*2[.,]50/).waitFor();
  await check(page, 'exchange');
  await page.getByRole('button', { name: 'Exchange now' }).click();
  await page.getByRole('row', { name: /^Your old tickets −12,50/ }).waitFor();
  await page.getByRole('row', { name: /^Left to pay 2,50/ }).waitFor();
  await page.getByRole('button', { name: /^Pay \D*2[.,]50/ }).click();
  await page.getByRole('img', { name: 'QR code of seat A1' }).waitFor();

  await page.goto(old);
  await page.getByText('Tickets of this booking were exchanged.').waitFor();
});
