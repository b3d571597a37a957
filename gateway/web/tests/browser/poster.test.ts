import assert from 'node:assert/strict';
import { test } from 'node:test';

import type { Region } from '../../src/api/types.ts';
import { get, list } from './api.ts';
import { check } from './axe.ts';
import { visit, visitAs, workAt } from './browser.ts';
import { dayIn, newCinema, newFilm, newShow } from './fixtures.ts';

test('a manager uploads a poster, customers see it, and the manager removes it', async () => {
  const [film, cinema, day] = [await newFilm(), await newCinema(), dayIn(2)];
  await newShow({ film, cinema, start: `${day}T18:00:00Z` });
  const page = await visitAs('manager', '/staff/shows');
  await workAt(page, cinema, day);
  await page.locator('.block').click();
  await page.getByText('Poster of the film').click();
  const upload = (buffer: Buffer) =>
    page.locator('input[type=file]').setInputFiles({ name: 'poster.png', mimeType: 'image/png', buffer });
  await upload(Buffer.from('<script>alert(1)</script>'));
  await page.getByText('This file is not a JPEG, PNG or WebP image.').waitFor();
  await upload(await page.screenshot());
  await page.getByRole('button', { name: 'Remove' }).waitFor();
  await check(page, 'poster');

  const customer = await visit(`/cinemas/${cinema.id}`);
  const url = (await customer.locator('.poster image').getAttribute('href'))!;
  for (const { name } of await list<Region>('/v1/regions')) assert.match(await get<string>(url, name), /JFIF/);
  const size = await customer.evaluate(async src => {
    const image = Object.assign(new Image(), { src });
    await image.decode();
    return [image.width, image.height];
  }, url);
  assert.deepEqual(size, [640, 960]);

  await page.getByRole('button', { name: 'Remove' }).click();
  await page.locator('.poster image').waitFor({ state: 'detached' });
  await assert.rejects(get(url), /: 404 /);
});
