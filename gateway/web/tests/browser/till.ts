// A cinema for the till, and the devices around it: a printer and a barcode reader.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import type { BrowserContextOptions, Locator, Page } from 'playwright-core';
import { prepareZXingModule, readBarcodes } from 'zxing-wasm/reader';

import type { Cinema } from '../../src/api/types.ts';
import { put } from './api.ts';
import { visitAs } from './browser.ts';
import { now } from './clock.ts';
import { newCinema, newShow } from './fixtures.ts';

export const TILL = { viewport: { width: 1024, height: 768 }, hasTouch: true };
/** One pixel for each dot of a receipt printer. */
export const PRINTER_SCALE = 203 / 96;

export const inMinutes = (minutes: number) => new Date(Math.floor(now() / 60_000 + minutes) * 60_000).toISOString();

/** Adults pay 12.50 and children 8.00; popcorn costs 4.50 and cola 3.20. It is afternoon there, so the day goes on. */
export async function cinemaWithFood() {
  const behind = new Date(now()).getUTCHours() - 14;
  const cinema = await newCinema('Roxy', undefined, { time_zone: `Etc/GMT${behind < 0 ? '' : '+'}${behind}` });
  const items = [
    { code: 'popcorn', label: 'Popcorn', price: { amount: 450, currency: 'EUR' }, tax_ppm: 70_000 },
    { code: 'cola', label: 'Cola', price: { amount: 320, currency: 'EUR' }, tax_ppm: 190_000 },
  ];
  await put(`/v1/cinemas/${cinema.id}/price-card`, {
    currency: 'EUR',
    rules: [],
    terms: { items, ticket_tax_ppm: 70_000 },
  });
  return { cinema, show: await newShow({ cinema, start: inMinutes(60) }) };
}

/** Runs in the page. Printing then never ends, so the last job stays there. */
export function holdPrints(): void {
  window.print = () => document.getElementById('paper')!.classList.add('printed');
}

export async function openTill(cinema: Cinema, options: BrowserContextOptions = {}): Promise<Page> {
  const page = await visitAs('employee', '/account', { ...TILL, ...options });
  await page.addInitScript(holdPrints);
  await page.evaluate(text => localStorage.setItem('marquee.workplace', text), JSON.stringify(cinema));
  await page.goto('/staff/till');
  await page.locator('.tile.item').first().waitFor();
  return page;
}

export const key = (page: Page, name: string | RegExp) => page.getByRole('button', { name, exact: true });
export const tile = (page: Page, name: string) => page.locator('.tile', { hasText: name });

/** Waits for a job with slips of this kind, and returns their texts. */
export async function printed(page: Page, kind: string): Promise<string[]> {
  const slips = page.locator(`.printed .slip-${kind}`);
  await slips.first().waitFor({ state: 'attached' });
  return slips.allTextContents();
}

/** Reads the code on the first printed slip of this kind from its picture. */
export async function codeOn(page: Page, kind: string): Promise<string> {
  const binary = readFileSync(new URL(import.meta.resolve('zxing-wasm/reader/zxing_reader.wasm')));
  prepareZXingModule({ overrides: { wasmBinary: new Uint8Array(binary).buffer } });
  await page.emulateMedia({ media: 'print' });
  const picture = await page.locator(`.printed .slip-${kind}`).first().screenshot();
  await page.emulateMedia({ media: null });
  const [found] = await readBarcodes(picture, { formats: ['QRCode'], binarizer: 'FixedThreshold' });
  assert.ok(found, `the code on the ${kind} is not readable`);
  return found.text;
}

/** Types like a reader. The keys have its times and do not wait for each other, however busy the machine is. */
export async function scan(page: Page, code: string): Promise<void> {
  const session = await page.context().newCDPSession(page);
  const start = Date.now() / 1000;
  await Promise.all(
    [...code, '\r'].map((text, at) =>
      session.send('Input.dispatchKeyEvent', {
        type: 'keyDown',
        key: text === '\r' ? 'Enter' : text,
        text,
        timestamp: start + at / 10_000,
      }),
    ),
  );
  await session.detach();
}

/** Fails if anything on the screen scrolls. */
export async function assertFits(page: Page): Promise<void> {
  const scrolling = await page.evaluate(() =>
    [...document.querySelectorAll('html, body *')]
      .filter(element => element.matches('html') || /auto|scroll/.test(getComputedStyle(element).overflow))
      .filter(element => element.scrollHeight > element.clientHeight || element.scrollWidth > element.clientWidth)
      .map(element => `${element.tagName}.${element.className}`),
  );
  assert.deepEqual(scrolling, []);
}

export const shows = (place: Locator, text: string | RegExp) => place.filter({ hasText: text }).waitFor();
