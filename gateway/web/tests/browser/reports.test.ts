import assert from 'node:assert/strict';
import { test } from 'node:test';

import type { Film } from '../../src/api/types.ts';
import { businessDay } from '../../src/ui/business-day.ts';
import { here, list, post, put, until } from './api.ts';
import { check } from './axe.ts';
import { visit, visitAs, workAt } from './browser.ts';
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

void test('customers see a shop’s name, colour and legal texts, and all of them stay text', async () => {
  const company = await post('/v1/companies', { name: unique('Northern Lights') });
  const cinema = await newCinema('Aurora', here, { company_id: company.id });
  const office = await visitAs('admin', '/staff/shop');
  await workAt(office, cinema);
  const [name, terms] = ['<i>Aurora</i> & Co', '<img src=x onerror=alert(1)> No refunds.'];
  const fillAndSave = async (colour: string) => {
    await office.getByLabel('Name of the shop').fill(name);
    await office.getByLabel('Terms').fill(`# Tickets\n${terms}`);
    await office.getByLabel('Colour', { exact: true }).fill(colour);
    await office.keyboard.press('Enter');
  };
  await office.locator(`select[name=company] option[value="${company.id}"]:checked`).waitFor({ state: 'attached' });
  await fillAndSave('snow');
  await office.getByText('Enter # and six digits').waitFor();
  await check(office, '/staff/shop');
  await put(`/v1/companies/${company.id}/shop`, { name: 'A colleague’s' });
  await fillAndSave('fff');
  await office.getByRole('alert').getByRole('button').click();
  await until(async () => (await office.getByLabel('Name of the shop').inputValue()) === 'A colleague’s');
  await fillAndSave('fff');
  await office.getByRole('link', { name: 'View as a customer' }).waitFor();

  const page = await visit(`/cinemas/${cinema.id}`);
  await page.getByRole('link', { name }).waitFor();
  assert.match(await page.evaluate(() => document.documentElement.style.getPropertyValue('--accent')), /#ffffff\)$/);
  await page.getByRole('link', { name: 'Terms' }).click();
  await page.getByRole('heading', { name: 'Tickets' }).waitFor();
  await page.getByText(terms).waitFor();
  await check(page, '/legal');
});
