// Finding a film: the remembered cinema, days, filters, and programmes beyond one page of the API.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { isDeepStrictEqual } from 'node:util';
import type { Page } from 'playwright-core';

import type { Cinema, Film, Show } from '../../src/api/types.ts';
import { allPages } from '../../src/api/pages.ts';
import { base, get, here, post, until } from './api.ts';
import { check } from './axe.ts';
import { visit } from './browser.ts';
import { dayIn, newCinema, newShow, unique } from './fixtures.ts';
import { isLong } from './long.ts';
import { buyFromHomePage } from './stranger.ts';

const PHONE = { viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true };

/** Its days are those of `dayIn`. */
const cinemaInUtc = () => newCinema('Bio', here, { time_zone: 'Atlantic/Reykjavik' });
const shortFilm = (title: string, genre = 'Drama') =>
  post<Film>('/v1/movies', { title: unique(title), genre, runtime_min: 10, rating: 'PG' });
const dayLink = (page: Page, days: number) => page.locator(`.days a[href*="day=${dayIn(days)}"]`);
const timesOf = (page: Page) =>
  page.locator('.time').evaluateAll(links => links.map(link => link.getAttribute('href')!.split('/').at(-1)!));
const untilTimes = (page: Page, ids: unknown[]) => until(async () => isDeepStrictEqual(await timesOf(page), ids));

/** Creates the shows in one new hall. Returns their ids when the list has them all. */
async function publish(cinema: Cinema, shows: object[]): Promise<string[]> {
  const hall = await post(`/v1/cinemas/${cinema.id}/halls`, { name: 'One', grid: { rows: 1, seats: 4 } });
  const prices = [{ seat_type: 'standard', category: 'adult', amount: 900 }];
  const ids: string[] = [];
  for (let at = 0; at < shows.length; at += 50) {
    const create = shows.slice(at, at + 50).map(show => ({ hall_id: hall.id, prices, ...show }));
    ids.push(...(await post<{ created: string[] }>(`/v1/cinemas/${cinema.id}/programme`, { create })).created);
  }
  const page = (cursor?: string) =>
    get<{ items: Show[] }>(`/v1/shows?cinema_id=${cinema.id}&limit=200${cursor ? `&cursor=${cursor}` : ''}`);
  await until(async () => (await allPages(page)).length === shows.length);
  return ids;
}

test('a returning guest on a phone gets from the home page to two tickets in five taps', async () => {
  const cinema = await cinemaInUtc();
  await newShow({ cinema });
  await newShow({ cinema, start: `${dayIn(3)}T20:15:00Z` });
  const before = await visit('/', PHONE);
  await buyFromHomePage(before, cinema);

  const page = await visit('/', { ...PHONE, storageState: await before.context().storageState() });
  await page.getByRole('banner').getByRole('button', { name: cinema.name }).waitFor();
  await dayLink(page, 3).tap();
  await page.getByRole('link', { name: /^20:15/ }).tap();
  await page.getByRole('button', { name: 'Continue to payment' }).tap();
  await page.getByRole('button', { name: /^Pay 25,00/ }).tap();
  await page
    .getByRole('img', { name: /QR code/ })
    .first()
    .waitFor();
  const { tickets } = await get<{ tickets: unknown[] }>(`/v1${new URL(page.url()).pathname}`);
  assert.equal(tickets.length, 2);
});

test('days and filters have addresses, and five films fit a phone', async () => {
  const cinema = await cinemaInUtc();
  const show = async (title: string, days: number, time: string, more = {}, genre?: string) => ({
    movie_id: (await shortFilm(title, genre)).id,
    starts_at: `${dayIn(days)}T${time}:00Z`,
    ...more,
  });
  const ids = await publish(cinema, [
    await show('Dawn', 2, '10:00'),
    await show('Canyon', 2, '14:00', {}, 'Western'),
    await show('Depth', 2, '18:00', { attributes: ['3d'] }),
    await show('Voices', 2, '20:00', { attributes: ['captions'] }),
    await show('Owls', 3, '00:30'),
    await show('Harbour', 3, '20:00'),
    await show('Opera', 30, '20:00'),
  ]);
  const [, western, in3d, captioned, late, harbour, opera] = ids;
  const page = await visit(`/cinemas/${cinema.id}`, PHONE);
  await untilTimes(page, ids.slice(0, 5));
  const fifth = (await page.locator('.showing').nth(4).boundingBox())!;
  assert.ok(fifth.y + fifth.height <= PHONE.viewport.height, `the fifth film ends at ${fifth.y + fifth.height}`);
  assert.equal(await page.locator('.days a').count(), 14 + 1);

  for (const [filter, label, id] of [
    ['Time', 'Late night', late],
    ['Version', '3D', in3d],
    ['Accessibility', 'Captions', captioned],
    ['Genre', 'Western', western],
  ] as const) {
    await page.getByLabel(filter, { exact: true }).selectOption({ label });
    await untilTimes(page, [id]);
    await page.goBack();
    await untilTimes(page, ids.slice(0, 5));
  }
  await page.getByLabel('Find a film').fill('harbuor');
  await untilTimes(page, [harbour]);
  await dayLink(page, 2).tap();
  await page.getByRole('link', { name: 'Clear filters' }).tap();
  await untilTimes(page, ids.slice(0, 5));

  await dayLink(page, 3).tap();
  await untilTimes(page, [harbour]);
  await page.getByRole('region', { name: 'Coming soon' }).getByRole('link').tap();
  await page.getByRole('heading', { level: 1, name: 'Opera' }).waitFor();
  await untilTimes(page, [opera]);
  await page.goBack();
  await page.locator('.cinema').waitFor();
  await untilTimes(page, [harbour]);
  await page.getByRole('button', { name: cinema.name }).tap();
  await page.getByRole('dialog').getByRole('link', { name: cinema.name }).waitFor();
  await check(page, 'the choice of a cinema');
});

const SHOWS = isLong ? 2000 : 201;

test(`a programme of ${SHOWS} shows appears completely, and the home page stays small`, async () => {
  // Each of these characters takes five bytes in HTML.
  const [cinema, film] = [await cinemaInUtc(), await shortFilm('&'.repeat(190))];
  const first = Date.parse(`${dayIn(2)}T06:00:00Z`);
  const startOf = (at: number) => new Date(first + at * 30 * 60_000).toISOString();
  const shows = Array.from({ length: SHOWS }, (_, at) => ({ movie_id: film.id, starts_at: startOf(at) }));
  const ids = await publish(cinema, shows);

  const page = await visit('about:blank');
  for (const address of [`/films/${film.id}`, `/cinemas/${cinema.id}`, '/']) {
    await page.goto(address);
    await page.locator('.programme[aria-busy=false]').waitFor();
    const seen: string[] = [];
    for (const day of await page.locator('.days a:not(.none)').all()) {
      await day.click();
      await day.and(page.locator('[aria-current]')).waitFor();
      seen.push(...(await timesOf(page)));
    }
    assert.deepEqual(seen, ids, address);
  }

  await page.route(/\/v1\/shows\?.*cursor=/, route => route.fulfill({ status: 400, json: { code: 'bad-request' } }));
  await page.reload();
  await page.getByText('Part of this list could not be loaded.').waitFor();
  await page.unrouteAll();
  await page.getByRole('button', { name: 'Try again' }).click();
  await page.locator(`.time[href$="${ids.at(-1)}"]`).waitFor();

  const { size } = await (await fetch(base, { headers: { accept: 'text/html' } })).blob();
  assert.ok(size <= 60_000, `${size} bytes of HTML`);
});
