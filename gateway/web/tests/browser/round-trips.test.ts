// The speed budget of a show's page, in quantities that do not depend on the machine. speed.ts checks the real time.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { gzipSync } from 'node:zlib';
import type { Route } from 'playwright-core';

import { get, until } from './api.ts';
import { seat, visit } from './browser.ts';
import { newShow } from './fixtures.ts';

/** Takes 0.2 s at 1.6 Mbit/s. */
const BUDGET_BYTES = 40_000;

test('seats can be selected after three round trips, six requests and 40 kB', async t => {
  const show = await newShow({ grid: { rows: 16, seats: 24 } });
  let html = '';
  // A busy gateway may send the page without the show.
  await until(async () => (html = await get<string>(`/shows/${show}`)).includes(`"/v1/shows/${show}"`));
  const files = html.match(/\/assets\/[^"]+/g)!;
  const layout = `/v1/shows/${show}/seats?format=layout`;
  const events = `/v1/shows/${show}/seats/events?format=compact`;
  assert.ok(files.length <= 3, files.join());

  // A request gets its response only when all requests of its round trip have been sent. Other requests get none.
  const page = await visit('about:blank');
  await page.route('**', () => undefined);
  for (const roundTrip of [files, [layout, events]]) {
    const sent = new Set<string>();
    const complete = Promise.withResolvers<void>();
    const hold = async (route: Route) => {
      if (sent.add(route.request().url()).size === roundTrip.length) complete.resolve();
      await complete.promise;
      await route.continue();
    };
    await page.route(({ pathname, search }) => roundTrip.includes(pathname + search), hold);
  }
  await page.route(`/shows/${show}`, route => route.fulfill({ contentType: 'text/html; charset=utf-8', body: html }));
  await page.goto(`/shows/${show}`, { waitUntil: 'commit' });
  await seat(page, 'C', 8).click();
  await page.locator('.unknown').waitFor({ state: 'detached' });
  await page.getByRole('button', { name: 'Remove seat C8' }).waitFor();

  const bodies = [
    html,
    JSON.stringify(await get(layout)),
    ...(await Promise.all(files.map(file => get<string>(file)))),
  ];
  const bytes = bodies.reduce((sum, body) => sum + gzipSync(body).length, 0);
  t.diagnostic(`${bytes} bytes after gzip`);
  assert.ok(bytes <= BUDGET_BYTES, `${bytes} bytes`);
});
