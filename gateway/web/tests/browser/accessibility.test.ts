// The customers' pages without accessibility faults. Staff and operator pages are checked in their own files.

import { test } from 'node:test';

import { check } from './axe.ts';
import { giveName, visit } from './browser.ts';
import { awkwardProgramme } from './fixtures.ts';

test('customer pages have no accessibility faults', async () => {
  const { film, cinema, show } = await awkwardProgramme();
  const page = await visit('about:blank');
  for (const address of [
    '/',
    `/films/${film.id}`,
    `/cinemas/${cinema.id}`,
    '/sign-in',
    '/sign-in?new',
    '/account/reset?token=x',
    '/account/verify?token=x',
    '/reservations',
    '/no-such-page',
    `/shows/${show}`,
  ]) {
    await page.goto(address);
    await page.locator('#main h1').first().waitFor();
    await check(page, address);
  }

  await page.getByRole('button', { name: 'Continue to payment' }).click();
  await page.getByRole('dialog').waitFor();
  await check(page, 'dialog');
  await giveName(page);
  await page.getByText('Your seats are held for').waitFor();
  await check(page, 'payment');
  await page.getByRole('button', { name: /^Pay/ }).click();
  await page
    .getByRole('img', { name: /QR code/ })
    .first()
    .waitFor();
  await page.getByRole('button', { name: 'Cancel tickets' }).click();
  await page.getByRole('checkbox').first().uncheck();
  await page.locator('.quote').getByText('12,50 €').waitFor();
  await check(page, 'cancellation');
  await page.getByRole('dialog').locator('.primary').click();
  await page.locator('.ticket:not(.valid)').waitFor();
  await check(page, 'tickets');
  await page.goto('/reservations');
  await page.locator('.booking').first().waitFor();
  await check(page, 'list');
  await page.goto('/account');
  await page.getByText('this device').waitFor();
  await check(page, 'account');
});
