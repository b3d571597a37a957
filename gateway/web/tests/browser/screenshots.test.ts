// Makes the pictures of the main README from the demo data. Only `npm run screenshots` saves them.

import { test } from 'node:test';
import { fileURLToPath } from 'node:url';
import type { Page } from 'playwright-core';

import type { Show } from '../../src/api/types.ts';
import { list } from './api.ts';
import { giveName, visit, visitAs } from './browser.ts';
import { dayIn, sell } from './fixtures.ts';

const folder = fileURLToPath(new URL('../../../../docs/images/', import.meta.url));

const WIDE = { viewport: { width: 1100, height: 820 }, colorScheme: 'dark' } as const;
const PHONE = { viewport: { width: 390, height: 820 }, colorScheme: 'light' } as const;

async function picture(page: Page, name: string): Promise<void> {
  await page.locator('.film-picture svg, .map svg').first().waitFor();
  await page.evaluate(() => scrollTo(0, 0));
  await page.screenshot(process.env.SAVE_SCREENSHOTS ? { path: `${folder}${name}.png` } : {});
}

test('the README’s pictures of the seat map and a ticket', async () => {
  const demo = await list<Show>(`/v1/shows?limit=200&from=${dayIn(3)}T17:00:00Z`);
  const show = demo.find(({ availability: { free, total } }) => free === total && total > 300)!.id;
  for (const count of [2, 4, 3, 2, 5, 2, 2, 6, 3, 4, 2, 2, 5, 3]) await sell(show, count);
  const page = await visit(`/shows/${show}`, WIDE);
  await page.getByRole('button', { name: 'Find the best seats' }).click();
  await page
    .getByRole('button', { name: /^Remove seat/ })
    .first()
    .waitFor();
  await picture(page, 'seat-map');

  await page.setViewportSize(PHONE.viewport);
  await page.emulateMedia({ colorScheme: PHONE.colorScheme });
  await page.getByRole('button', { name: 'Continue to payment' }).click();
  await giveName(page);
  await page.getByRole('button', { name: /^Pay/ }).click();
  await page
    .getByRole('img', { name: /QR code/ })
    .first()
    .waitFor();
  await picture(page, 'ticket');
});

test('the README’s picture of the operators’ page', async () => {
  const page = await visitAs('operator', '/operator', WIDE);
  await page.getByText('Updated').waitFor();
  await page.locator('.regions li').first().waitFor();
  await picture(page, 'operator');
});
