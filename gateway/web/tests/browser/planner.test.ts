import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { BrowserContextOptions, Locator, Page } from 'playwright-core';

import type { Cinema, Film, Show } from '../../src/api/types.ts';
import { addDays, instantAt } from '../../src/staff/frame/days.ts';
import { slotOf, weekOf } from '../../src/staff/planner/week.ts';
import { get, here, list, post, put, until } from './api.ts';
import { check } from './axe.ts';
import { visitAs, workAt } from './browser.ts';
import { now } from './clock.ts';
import { dayIn, newCinema, newFilm, sell, unique } from './fixtures.ts';

const ZONE = 'Europe/Berlin';
const THURSDAY = 4;

/** A cinema with a price card, whose week begins on Thursday. */
async function newHouse(hallCount: number) {
  const cinema = await newCinema('Planet', here, { week_starts_on: THURSDAY, show_defaults: { advertising_min: 15 } });
  const prices = [{ seat_type: 'standard', category: 'adult', amount: 1000 }];
  await put(`/v1/cinemas/${cinema.id}/price-card`, { currency: 'EUR', rules: [{ name: 'Always', prices }], terms: {} });
  const halls: string[] = [];
  for (let number = 1; number <= hallCount; number++) {
    const hall = { name: `Hall ${number}`, grid: { rows: 2, seats: 4 } };
    halls.push((await post(`/v1/cinemas/${cinema.id}/halls`, hall)).id);
  }
  return { cinema, halls };
}

/** Returns when the region has the films. */
async function known<T extends Film[]>(...films: T): Promise<T> {
  for (const { id, title } of films) {
    await until(async () =>
      (await list<Film>(`/v1/movies?q=${encodeURIComponent(title)}`, here)).some(film => film.id === id),
    );
  }
  return films;
}

const showAt = (hall_id: string, { id }: Film, day: string, time: string) => ({
  hall_id,
  movie_id: id,
  starts_at: instantAt(ZONE, day, time),
});
const publish = ({ id }: Cinema, body: object) => post<{ created: string[] }>(`/v1/cinemas/${id}/programme`, body);
const showsFrom = ({ id }: Cinema, day: string) =>
  list<Show>(`/v1/cinemas/${id}/shows?from=${instantAt(ZONE, day, '06:00')}&limit=200`);

async function planner(cinema: Cinema, day: string, shows: number, options?: BrowserContextOptions): Promise<Page> {
  await until(async () => (await showsFrom(cinema, day)).length === shows);
  const page = await visitAs('manager', '/staff/shows', options);
  await workAt(page, cinema, day);
  await page
    .locator('.block')
    .nth(shows - 1)
    .waitFor();
  return page;
}

const button = (page: Page, name: string | RegExp) => page.getByRole('button', { name, exact: true });
const block = (page: Page, name: RegExp) => page.locator('.board').getByRole('button', { name });

/** The first Sunday, at least three weeks from now, on which the clocks change. */
function nextClockChange(): string {
  const noon = (day: string) => instantAt(ZONE, day, '12:00').slice(11);
  for (let day = dayIn(21); ; day = addDays(day, 1)) if (noon(day) !== noon(addDays(day, -1))) return day;
}

test('next week’s 100 shows are planned from this week’s, with two new films, across a change of the clocks', async t => {
  const next = weekOf(nextClockChange(), THURSDAY);
  const { cinema, halls } = await newHouse(4);
  const films = await known(
    ...(await Promise.all(['Amber', 'Birch', 'Coral', 'Delta', 'Ember', 'Fjord'].map(newFilm))),
  );
  const slots = [0, 1, 2, 3, 4, 5, 6].flatMap(day =>
    ['14:00', '17:00', '20:15', ...(day < 4 ? ['23:00'] : [])].map(time => ({ day, time })),
  );
  const week = (first: string, programme: Film[]) =>
    halls.flatMap((hall, at) =>
      slots.map(({ day, time }, n) => showAt(hall, programme[(at + n) % 4]!, addDays(first, day), time)),
    );
  await publish(cinema, { create: week(addDays(next, -7), films) });
  const page = await planner(cinema, addDays(next, -7), 100);

  let actions = 0;
  const act = (action: Promise<unknown>) => action.then(() => actions++);
  await act(button(page, 'Next week').click());
  await act(button(page, 'Copy last week').click());
  for (const [old, film] of [
    [films[0]!, films[4]!],
    [films[1]!, films[5]!],
  ] as const) {
    await act(button(page, `Select 25 shows of ${old.title}`).click());
    await act(button(page, 'Replace film').click());
    await act(page.getByRole('dialog').getByLabel('Film', { exact: true }).fill(film.title));
    await act(page.getByRole('dialog').getByRole('button', { name: film.title }).click());
  }
  await act(button(page, 'Publish 100 changes').click());
  await act(button(page, 'Publish now').click());
  await page.getByRole('dialog').waitFor({ state: 'detached' });
  await page.locator('.lane > .published').nth(99).waitFor();
  t.diagnostic(`${actions} actions`);
  assert.ok(actions < 20);

  const brief = (show: Pick<Show, 'hall_id' | 'movie_id' | 'starts_at'>) =>
    `${show.hall_id} ${Date.parse(show.starts_at)} ${show.movie_id}`;
  const shows = await showsFrom(cinema, next);
  assert.deepEqual(shows.map(brief).sort(), week(next, [films[4]!, films[5]!, films[2]!, films[3]!]).map(brief).sort());
  const evenings = new Set(shows.map(show => show.starts_at_local.slice(11)).filter(time => time.startsWith('20:')));
  assert.deepEqual([...evenings].sort(), ['20:15:00+01:00', '20:15:00+02:00']);
});

/** The point of a lane at which the clock shows this hour. */
async function pointAt(page: Page, hall: string, day: string, hour: number) {
  const lane = (await page.locator(`.row[data-hall="${hall}"][data-day="${day}"] .lane`).boundingBox())!;
  return { x: lane.x + (lane.width * (hour - 10)) / 15, y: lane.y + lane.height / 2 };
}

async function middleOf(element: Locator) {
  await element.hover();
  const { x, y, width, height } = (await element.boundingBox())!;
  return { x: x + width / 2, y: y + height / 2 };
}

test('a week is planned by mouse and keyboard, and published once despite a colleague and a lost response', async () => {
  const day = weekOf(dayIn(30), THURSDAY);
  const { cinema, halls } = await newHouse(2);
  const [film, short] = await known(await newFilm(), await post<Film>('/v1/movies', { title: unique('Short') }));
  const { created } = await publish(cinema, {
    create: [showAt(halls[0]!, film, day, '14:00'), showAt(halls[1]!, film, day, '14:00')],
  });
  await sell(created[0]!, 2);
  const page = await planner(cinema, day, 2, { viewport: { width: 1280, height: 1200 } });
  const dialog = page.getByRole('dialog');

  // A film without a length is dragged from the palette, for two days.
  await page.getByLabel('Find a film').fill(short.title);
  await until(async () => (await page.locator('.chip').first().textContent())!.includes(short.title));
  const from = await middleOf(button(page, `Plan ${short.title}`));
  const to = await pointAt(page, halls[0]!, day, 18.26);
  await page.mouse.move(from.x, from.y);
  await page.mouse.down();
  await page.mouse.move(to.x, to.y, { steps: 3 });
  await page.mouse.up();
  assert.equal(await dialog.getByLabel('Time', { exact: true }).inputValue(), '18:00');
  await dialog.getByLabel('Sat', { exact: true }).check();
  await dialog.getByText(/^2 shows: Thursday.* – Saturday/).waitFor();
  await button(page, 'Add to the plan').click();
  await dialog.getByLabel('Length in minutes').and(page.locator('[aria-invalid=true]:focus')).fill('45');
  await check(page, 'the form of a show');
  await page.keyboard.press('Enter');
  await button(page, 'Publish 2 changes').waitFor();

  // The published shows swap their halls, one by mouse and one by keyboard.
  await button(page, 'By day').click();
  const second = await middleOf(block(page, /^14:00 .*Hall 2/));
  await page.mouse.down();
  await page.mouse.move(second.x, (await pointAt(page, halls[0]!, day, 14)).y, { steps: 3 });
  await page.mouse.up();
  await page.getByText('1 show begins before its hall is free').waitFor();
  await block(page, /2 of 8 sold/).focus();
  for (const key of ['Shift+ArrowDown', 'Shift+ArrowRight', 'Shift+ArrowRight']) await page.keyboard.press(key);
  await block(page, /^14:10 .*Hall 2/)
    .and(page.locator(':focus'))
    .waitFor();
  await page.keyboard.press('Control+z');
  await block(page, /^14:05 .*Hall 2/).waitFor();
  await page.reload();
  await block(page, /^14:05 .*Hall 2.*changed/).waitFor();

  await publish(cinema, { change: [{ id: created[0], set: { note: 'With the director' } }] });
  await button(page, 'Publish 4 changes').click();
  await dialog.getByText('The holders of 2 tickets get a message').waitFor();
  await dialog.getByText('Their version: 14:00').waitFor();
  await check(page, 'conflicts of a publication');
  await button(page, 'Apply my changes to their version').click();

  await page.route('**/programme', async route => {
    await route.fetch().catch(() => undefined);
    await route.fulfill({ status: 500, json: { code: 'internal' } });
  });
  await button(page, 'Publish now').click();
  await dialog.getByText('Publishing was interrupted').waitFor();
  await page.unroute('**/programme');
  await page.reload();
  await button(page, 'Continue publishing').click();
  await dialog.waitFor();
  await dialog.waitFor({ state: 'detached' });
  await until(async () => (await page.locator('.lane > .published').count()) === 4);
  assert.equal(await page.locator('.block').count(), 4);
  const sold = await get<Show>(`/v1/shows/${created[0]}`);
  assert.deepEqual(
    [sold.hall_id, sold.starts_at_local.slice(11, 16), sold.note],
    [halls[1], '14:05', 'With the director'],
  );
});

test('a show is moved with a finger, and canceled', async () => {
  const day = weekOf(dayIn(30), THURSDAY);
  const { cinema, halls } = await newHouse(1);
  const [film] = await known(await newFilm());
  await publish(cinema, { create: [showAt(halls[0]!, film, day, '14:00')] });
  const page = await planner(cinema, day, 1, { viewport: { width: 820, height: 1180 }, hasTouch: true });

  await block(page, /^14:00/).tap();
  await page.locator('.block[aria-pressed=true]').waitFor();
  const screen = await page.context().newCDPSession(page);
  for (const [type, hour] of [['touchStart', 15], ['touchMove', 16], ['touchMove', 17], ['touchEnd']] as const) {
    const touchPoints = hour ? [await pointAt(page, halls[0]!, day, hour)] : [];
    await screen.send('Input.dispatchTouchEvent', { type, touchPoints });
  }
  await block(page, /^16:00 .*changed/).waitFor();

  for (const name of ['Remove', 'Change the plan', 'Publish 1 change', 'Publish now']) await button(page, name).click();
  await page.locator('.lane > .canceled').waitFor();
});

test('drafts become public together, and a show that has begun is canceled', async () => {
  const { cinema, halls } = await newHouse(3);
  const [film] = await known(await newFilm());
  const start = now() + 600_000;
  const day = slotOf(ZONE, start).day;
  const { created } = await publish(cinema, {
    create: ['draft', 'draft', 'private'].map((visibility, at) => ({
      hall_id: halls[at],
      movie_id: film.id,
      starts_at: new Date(start).toISOString(),
      visibility,
    })),
  });
  const states = async () =>
    (await Promise.all(created.map(id => get<Show>(`/v1/shows/${id}`)))).map(
      show => `${show.visibility} ${show.status}`,
    );
  const page = await planner(cinema, day, 3);
  for (const name of [/^Select 3 shows/, 'Make drafts public', 'Publish 2 changes', 'Publish now'])
    await button(page, name).click();
  await page.getByText('The programme is published.').waitFor();

  // Pages take the time from responses.
  await page.route('**/v1/**', async route => {
    const response = await route.fetch();
    await route.fulfill({ response, headers: { ...response.headers(), date: new Date(start + 60_000).toUTCString() } });
  });
  await page.goto(`/staff/shows?day=${day}`);
  await block(page, /^\d.*Hall 1/).click();
  await button(page, 'Cancel this show').click();
  await page.getByLabel('Reason, for the customers').fill('The projector has failed');
  await check(page, 'canceling a show that has begun');
  await button(page, 'Cancel and refund now').click();
  await page.locator('.lane > .canceled').waitFor();
  assert.deepEqual(await states(), ['public canceled', 'public scheduled', 'private scheduled']);
});
