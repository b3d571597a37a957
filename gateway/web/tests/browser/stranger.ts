// A new visitor who knows only a gateway's address and the name of a cinema.

import type { Locator, Page } from 'playwright-core';

import { until } from './api.ts';
import { giveName, seat } from './browser.ts';

/** Gateways keep a page for some seconds and read models lag, so what a test has just created may need a reload. */
async function follow(page: Page, link: Locator): Promise<void> {
  await until(async () => {
    await page.locator('#cinemas, .cinema').waitFor();
    if (await link.isVisible()) return true;
    await page.waitForTimeout(1000);
    await page.reload();
    return false;
  });
  await link.click();
}

/** Buys seat C3 of the cinema's first show as a guest. Returns the email address. */
export async function buyFromHomePage(page: Page, cinema: { name: string }): Promise<string> {
  await follow(page, page.locator('#cinemas').getByRole('link', { name: cinema.name }));
  await page.getByRole('heading', { name: cinema.name, level: 1 }).waitFor();
  await follow(page, page.locator('a[href^="/shows/"]').first());
  await seat(page, 'C', 3).click();
  await page.getByRole('button', { name: 'Continue to payment' }).click();
  const email = await giveName(page);
  await page.getByRole('button', { name: /^Pay/ }).click();
  await page.getByRole('img', { name: 'QR code of seat C3' }).waitFor();
  return email;
}
