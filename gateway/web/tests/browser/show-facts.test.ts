import assert from 'node:assert/strict';
import { test } from 'node:test';

import type { Show } from '../../src/api/types.ts';
import { get, here, post, put } from './api.ts';
import { check } from './axe.ts';
import { giveName, seat, visit, visitAs, workAt } from './browser.ts';
import { dayIn, newCinema, unique, untilListed } from './fixtures.ts';

test('a price rule matches attributes, and customers see the facts of public and private shows but no draft', async () => {
  const cinema = await newCinema('Roxy', here, { country: 'DE' });
  const age_rating = { label: 'FSK 12', min_age: 12, accompanied_from: 6 };
  const localized = [{ country: 'DE', title: 'Papiermonde', age_rating }];
  const film = await post('/v1/movies', { title: unique('Paper Moons'), runtime_min: 100, localized });
  const rule = (name: string, amount: number) => ({
    name,
    prices: [{ seat_type: 'standard', category: 'adult', amount }],
  });
  const rules = [rule('Special', 1900), rule('Regular', 900)];
  await put(`/v1/cinemas/${cinema.id}/price-card`, { currency: 'EUR', rules, terms: {} });

  const staff = await visitAs('manager', '/staff/prices');
  await workAt(staff, cinema);
  await staff.locator('.hint', { hasText: cinema.name }).waitFor();
  const special = staff.getByRole('group', { name: 'Rule 1', exact: true });
  await special.getByText('Attributes').click();
  await special.getByRole('group', { name: 'Only shows that have all' }).getByLabel('IMAX').check();
  await special.getByLabel('Own attribute').fill('Late night');
  await staff.keyboard.press('Enter');
  await special.getByText('IMAX + Late night').waitFor();
  await check(staff, 'a price rule with attributes');
  await staff.getByRole('button', { name: 'Save', exact: true }).click();
  await staff.getByText('Unsaved changes').waitFor({ state: 'detached' });

  const hall = await post(`/v1/cinemas/${cinema.id}/halls`, { name: 'Hall', grid: { rows: 2, seats: 6 } });
  const plan = (hour: number, fields: object) =>
    post<Show>(
      '/v1/shows',
      { hall_id: hall.id, movie_id: film.id, starts_at: `${dayIn(2)}T${hour}:00:00Z`, ...fields },
      here,
    );
  const facts = {
    attributes: ['3d', 'imax', 'late night'],
    audio_language: 'en',
    subtitle_language: 'de',
    note: 'With a talk',
  };
  const draft = await plan(10, { visibility: 'draft' });
  const hidden = await plan(13, { ...facts, visibility: 'private' });
  const open = await plan(16, facts);
  assert.equal(open.prices[0]!.amount.amount, 1900);
  await untilListed(cinema, ({ id }) => id === open.id);

  const version = /IMAX\s· 3D\s· late night\s· English\s· German subtitles/;
  const page = await visit(`/cinemas/${cinema.id}`);
  await page.getByRole('link', { name: /Papiermonde.*FSK 12/ }).waitFor();
  await page.locator('.times p', { hasText: version }).waitFor();
  assert.equal(await page.locator('.time').count(), 1);
  await check(page, 'a programme with versions');
  await page.goto(`/shows/${draft.id}`);
  await page.getByRole('heading', { level: 1 }).waitFor();
  assert.doesNotMatch(await page.content(), /Papiermonde/);
  assert.equal((await get<Show>(`/v1/shows/${draft.id}`)).visibility, 'draft');

  await page.goto(`/shows/${hidden.id}`);
  await seat(page, 'A', 1).click();
  await page.getByRole('button', { name: 'Continue to payment' }).click();
  await giveName(page);
  const header = page.locator('.reservation header');
  await header.getByText(version).waitFor();
  await header.getByText('From age 12, with an adult from 6').waitFor();
  await header.getByText('With a talk').waitFor();
});
