import { test } from 'node:test';

import type { Film } from '../../src/api/types.ts';
import { businessDay } from '../../src/ui/business-day.ts';
import { list, post, until } from './api.ts';
import { check } from './axe.ts';
import { visitAs, workAt } from './browser.ts';
import { now } from './clock.ts';
import { dayIn, newAddress, newCinema, newShow, sell, unique } from './fixtures.ts';

void test('a figure leads to its bookings, a distributor gets a schedule, and owed money is paid out', async () => {
  const [cinema, distributor] = [await newCinema(), unique('Lantern')];
  const film = await post<Film>('/v1/movies', { title: unique('Paper Moons'), runtime_min: 90, distributor });
  const show = await newShow({ cinema, film, grid: { rows: 2, seats: 5 } });
  const from = businessDay(cinema.time_zone, now());
  const [{ reference }] = [await sell(show, 2), await sell(show, 1)];
  const page = await visitAs('manager', '/staff/reports');
  await workAt(page, cinema);
  await page.goto(`/staff/reports?from=${from}&to=${dayIn(3)}`);
  const [totals, dialog] = [page.locator('.totals'), page.getByRole('dialog')];
  await totals.getByRole('button', { name: '30 %' }).waitFor();
  await totals.getByRole('button', { name: /37,50/ }).first().click();
  await dialog.getByRole('row', { name: new RegExp(`${reference}.*25,00`) }).waitFor();
  await dialog.getByRole('row', { name: /^Sum 37,50/ }).waitFor();
  await page.keyboard.press('Escape');

  await page.getByRole('button', { name: 'Add a distributor' }).click();
  await dialog.getByLabel('Distributor').fill(distributor.toUpperCase());
  await dialog.getByText(film.title).waitFor();
  await dialog.getByLabel('Email addresses').fill('returns');
  await page.keyboard.press('Enter');
  await dialog.getByText('Must be an email address').waitFor();
  await dialog.getByLabel('Email addresses').fill(newAddress('returns'));
  await page.keyboard.press('Enter');
  await page.getByRole('button', { name: /^Send now/ }).click();
  await dialog.getByLabel('Last day').fill(dayIn(3));
  await dialog.getByRole('button', { name: 'Send', exact: true }).click();
  await page.getByText('The return is on its way.').waitFor();

  await post(`/v1/shows/${show}/cancel`, { reason: 'The projector is broken.' });
  await until(async () => (await list(`/v1/cinemas/${cinema.id}/reports/owed-money`)).length === 2);
  await page.goto('/staff/owed');
  await page.getByRole('row', { name: /^Sum.*37,50/ }).waitFor();
  await check(page, '/staff/owed');
  await page.getByRole('button', { name: `Pay out: ${reference}` }).click();
  await dialog.getByRole('button', { name: 'Paid out' }).click();
  await dialog.waitFor({ state: 'detached' });
  await page.getByRole('link', { name: reference }).waitFor({ state: 'detached' });
});
