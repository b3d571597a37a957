// A cinema that changes systems imports its programme and its sold tickets, whose barcodes then admit.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Page } from 'playwright-core';

import type { Reservation, Show } from '../../src/api/types.ts';
import { list, post, put, until } from './api.ts';
import { check } from './axe.ts';
import { visitAs, workAt } from './browser.ts';
import { dayIn, newCinema, newFilm, untilListed } from './fixtures.ts';

const choose = (page: Page, content: string) =>
  page
    .getByLabel(/Choose a(nother)? file/)
    .setInputFiles({ name: 'old.csv', mimeType: 'text/csv', buffer: Buffer.from(content) });

test('a manager imports a programme and sold tickets, and an old barcode admits without a network', async () => {
  const [cinema, film, day] = [await newCinema(), await newFilm(), dayIn(2)];
  await post(`/v1/cinemas/${cinema.id}/halls`, { name: 'Blue', grid: { rows: 2, seats: 4 } });
  const prices = [{ seat_type: 'standard', category: 'adult', amount: 900 }];
  await put(`/v1/cinemas/${cinema.id}/price-card`, { currency: 'EUR', terms: {}, rules: [{ name: 'Always', prices }] });
  await until(async () => (await list(`/v1/movies?q=${encodeURIComponent(film.title)}`)).length > 0);

  const page = await visitAs('manager', '/staff/import');
  await workAt(page, cinema);
  await page.getByRole('navigation', { name: 'What to import' }).getByRole('link', { name: 'Programme' }).click();
  await page.waitForURL(/kind=programme/);
  await choose(page, `Date;Time;Screen;Playing\n${day};20:00;Big one;${film.title}\n${day};20:30;Blue;${film.title}\n`);
  await page.getByText('Choose the column for: Film.').waitFor();
  await page.getByLabel('Read “Playing” as').selectOption({ label: 'Film' });
  await page.getByRole('radio', { name: 'Blue' }).check();
  await page.getByText('It overlaps the show of line 2').waitFor();
  await check(page, '/staff/import');
  await page.getByRole('button', { name: 'Import 1 row' }).click();
  await page.getByRole('heading', { name: '1 row was imported' }).waitFor();
  await untilListed(cinema, () => true);

  await page.goto('/staff/import?kind=gift-cards');
  await choose(page, `Code,Value,Amount,Status\nA-${cinema.id},50.00,12.50,Parked\nB-${cinema.id},30.00,5.00,active\n`);
  await page.getByRole('radio', { name: 'Amount' }).check();
  await page.getByRole('group', { name: 'Parked' }).getByRole('radio', { name: 'Yes' }).check();
  await page.getByText(/2 cards with .*17.50.* largest balance is .*12.50/).waitFor();

  await page.goto('/staff/import?kind=tickets');
  await choose(page, `Barcode,Date,Time,Seats,Name\n00815471,${day},20:00,"A1, A2",Ann Example\n`);
  await page.getByRole('button', { name: 'Import 1 row' }).click();
  await page.getByRole('heading', { name: '1 row was imported' }).waitFor();

  const [show] = await list<Show>(`/v1/shows?cinema_id=${cinema.id}`);
  const statuses = async () =>
    (await list<Reservation>(`/v1/shows/${show!.id}/reservations`)).flatMap(({ tickets }) =>
      tickets.map(({ status }) => status),
    );
  await until(async () => (await statuses()).length === 2);
  await page.goto(`/staff/door?show=${show!.id}`);
  await page.getByText('0 of 2 tickets admitted').waitFor();
  await page.context().setOffline(true);
  for (const result of ['1 admission waits', '2 admissions wait', 'Already admitted']) {
    await page.getByLabel('Code of the booking').fill('00815471');
    await page.keyboard.press('Enter');
    if (result === '1 admission waits') {
      await page.getByRole('checkbox', { name: 'A1' }).uncheck();
      await page.getByRole('button', { name: 'Admit 1 of 2' }).click();
    }
    await page.getByText(result).waitFor();
  }
  await page.context().setOffline(false);
  await until(async () => (await statuses()).every(status => status === 'admitted'));
  assert.equal(await page.getByRole('alert').getByRole('listitem').count(), 0);
});
