// Free seating, and shows that get other seats.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Page } from 'playwright-core';

import type { Reservation, Show } from '../../src/api/types.ts';
import { get, post, put } from './api.ts';
import { check } from './axe.ts';
import { giveName, seat, visit, visitAs } from './browser.ts';
import { newCinema, newShow, sell, untilListed } from './fixtures.ts';
import { longTest } from './long.ts';

const namesNoSeat = async (page: Page) => assert.doesNotMatch(await page.locator('main').ariaSnapshot(), /#W?\d/);

/** A show with three places and a wheelchair place. */
async function freeShow(): Promise<string> {
  const id = await newShow();
  const { hall_id } = await get<Show>(`/v1/shows/${id}`);
  const seats = [{ number: 1, type: 'accessible' }, { number: 2 }, { number: 3 }, { number: 4 }];
  await put(`/v1/halls/${hall_id}/layout`, { rows: [{ row: 'A', seats }] });
  await post(`/v1/shows/${id}/change-hall`, { hall_id, free_seating: true });
  return id;
}

test('a guest buys places in free seating, and sees no seat', async () => {
  const show = await freeShow();
  const page = await visit(`/shows/${show}`);
  await page.getByRole('button', { name: 'One less: Places, Adult' }).click();
  await page.getByRole('button', { name: 'One more: Places, Child' }).click();
  await page.getByText('Wheelchair places').click();
  await page.getByRole('button', { name: 'One more: Wheelchair places, Adult' }).click();
  await sell(show, 1);
  await page.getByRole('heading', { name: 'Free seating 2 left' }).waitFor();
  await check(page, 'free seating');
  await page.getByRole('button', { name: 'Continue to payment' }).click();
  await giveName(page);
  await page.getByRole('button', { name: /^Pay \D*33[.,]00/ }).click();
  await page.getByText('Arriving separately?').click();
  await page.getByRole('img', { name: 'QR code of the ticket' }).nth(2).waitFor();
  await page.getByRole('button', { name: /^Cancel/ }).click();
  await page.getByRole('checkbox', { name: 'Free seating, Child' }).waitFor();
  await namesNoSeat(page);
});

longTest('the counter sells places in free seating', async () => {
  const page = await visitAs('employee', `/staff/counter/${await freeShow()}`);
  await page.getByRole('row', { name: 'Places 3 0 0 0' }).waitFor();
  await page.getByRole('spinbutton', { name: /^Adult/ }).fill('2');
  await page.keyboard.press('Enter');
  await page.getByRole('button', { name: 'To the payment' }).waitFor();
  await namesNoSeat(page);
  await check(page, 'counter with free seating');
  await page.getByRole('button', { name: 'To the payment' }).click();
  await page.getByRole('row', { name: 'Places 1 2 0 0' }).waitFor();
  await namesNoSeat(page);
});

test('a manager gives a sold show a smaller layout, and an open seat map follows', async () => {
  const cinema = await newCinema();
  const show = await newShow({ cinema, grid: { rows: 2, seats: 4 } });
  const [first, second] = [await sell(show, 2), await sell(show, 3)];
  const { hall_id } = await get<Show>(`/v1/shows/${show}`);
  await put(`/v1/halls/${hall_id}/layout`, { grid: { rows: 1, seats: 3 } });
  await untilListed(cinema, ({ availability }) => availability.sold === 5);
  const customer = await visit(`/shows/${show}`);
  await seat(customer, 'B', 4).waitFor();

  const page = await visitAs('admin', `/staff/halls/${hall_id}`);
  await page.getByRole('button', { name: 'Use the new layout…' }).click();
  await page.getByRole('region', { name: '1 booking does not fit' }).getByText(second.reference).waitFor();
  await check(page, 'move');
  await page.getByLabel('Cancel these bookings, and refund them in full').check();
  await page.getByRole('button', { name: 'Apply' }).click();
  await page.getByText('This layout is used by 1 coming show.').waitFor();
  const { seats } = await get<Reservation>(`/v1/reservations/${first.id}`);
  assert.ok(seats.length === 2 && seats.every(({ seat }) => seat.startsWith('A')));

  await customer.bringToFront();
  await seat(customer, 'B', 4).waitFor({ state: 'detached' });
  await customer
    .getByRole('gridcell', { name: /, taken/ })
    .nth(1)
    .waitFor();
});
