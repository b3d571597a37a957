// Measures how long a new visitor with a slow phone waits until seats can be selected: `npm run measure`.
// It fails beyond the budget, and needs an idle machine.

import assert from 'node:assert/strict';
import { test } from 'node:test';

import { visit } from './browser.ts';
import { newShow } from './fixtures.ts';

const BUDGET_MS = { text: 1000, seats: 2500 };
const ROUNDS = 7;
const CPU_SLOWDOWN = 4;
/** Slow 4G. */
const NETWORK = { offline: false, latency: 150, downloadThroughput: 1.6e6 / 8, uploadThroughput: 0.75e6 / 8 };

const median = (values: number[]) => values.toSorted((a, b) => a - b)[Math.floor(values.length / 2)]!;

test('a show’s page on a slow phone', async t => {
  const show = await newShow({ grid: { rows: 16, seats: 24 } });
  const text: number[] = [];
  const seats: number[] = [];
  for (let round = 0; round < ROUNDS; round++) {
    const page = await visit('about:blank', { viewport: { width: 390, height: 844 }, isMobile: true, hasTouch: true });
    const devtools = await page.context().newCDPSession(page);
    await devtools.send('Emulation.setCPUThrottlingRate', { rate: CPU_SLOWDOWN });
    await devtools.send('Network.enable');
    await devtools.send('Network.emulateNetworkConditions', NETWORK);
    await page.goto(`/shows/${show}`, { waitUntil: 'commit' });
    // Both counted from the beginning of the navigation.
    const usable = await page.waitForFunction(() =>
      document.querySelector('[role=gridcell]') && !document.querySelector('.unknown') ? performance.now() : undefined,
    );
    seats.push((await usable.jsonValue())!);
    text.push(await page.evaluate(() => performance.getEntriesByName('first-contentful-paint')[0]!.startTime));
    await page.context().close();
  }
  t.diagnostic(`first text after ${median(text).toFixed(0)} ms, seats after ${median(seats).toFixed(0)} ms`);
  t.diagnostic(`all rounds: ${seats.map(time => time.toFixed(0)).join(', ')} ms`);
  assert.ok(median(text) <= BUDGET_MS.text, `the first text takes more than ${BUDGET_MS.text} ms`);
  assert.ok(median(seats) <= BUDGET_MS.seats, `the seats take more than ${BUDGET_MS.seats} ms`);
});
