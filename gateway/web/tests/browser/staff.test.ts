import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Locator, Page } from 'playwright-core';

import { halls } from '../../src/text/en/halls.ts';
import { get, post, until } from './api.ts';
import { check } from './axe.ts';
import { visitAs, workAt } from './browser.ts';
import { awkwardProgramme, newAddress, newCinema, newShow, sell, unique } from './fixtures.ts';

const focused = (page: Page, element: Locator) => element.and(page.locator(':focus')).waitFor();

test('a sale at the counter by keyboard alone, from the number of tickets to the next sale', async () => {
  const page = await visitAs('employee', `/staff/counter/${await newShow()}`);
  await page.evaluate(() => {
    window.print = () => dispatchEvent(new Event('afterprint'));
  });
  await focused(page, page.getByRole('spinbutton', { name: /^Adult/ }));
  await page.keyboard.type('2');
  await page.keyboard.press('Enter');
  await focused(page, page.getByRole('button', { name: 'To the payment' }));
  await page.keyboard.press('Enter');
  // Without a typed amount, the customer has paid exactly.
  await focused(page, page.getByLabel('Received'));
  await page.keyboard.press('Enter');
  await focused(page, page.getByRole('button', { name: 'Print tickets' }));
  await page.keyboard.press('Enter');
  await focused(page, page.getByRole('button', { name: 'Next sale' }));
  await page.keyboard.press('Enter');
  await focused(page, page.getByRole('spinbutton', { name: /^Adult/ }));
});

test('a guest who booked online is found by name, which stays out of the address', async () => {
  const [show, name, email] = [await newShow(), unique('Zoë'), newAddress('zoe')];
  const page = await visitAs('employee', '/staff/bookings');
  const guest = await post<{ access_token: string }>('/v1/auth/guest', { name, email });
  const reserved = await page.request.post(`/v1/shows/${show}/reservations`, {
    headers: { authorization: `Bearer ${guest.access_token}`, 'idempotency-key': 'first' },
    data: { best: { count: 2 } },
  });
  const { reference } = (await reserved.json()) as { reference: string };
  await page.getByLabel('Name, email address, phone number or code').fill(name.replace('Zoë', 'ZOE'));
  await page.keyboard.press('Enter');
  await page.getByText(`${name}, ${email}`).waitFor();
  assert.equal(new URL(page.url()).search, '');
  await check(page, 'bookings that a search found');

  await page.getByRole('link', { name: reference }).click();
  await page.getByRole('article').getByText(`${name}, ${email}`).waitFor();
  await page.goBack();
  await page.getByRole('link', { name: reference }).waitFor();
});

test('a booking is found, one seat is canceled, and part of the rest is refunded', async () => {
  const { reference } = await sell(await newShow(), 2);
  const page = await visitAs('employee', '/staff/bookings');
  await page
    .getByLabel('Name, email address, phone number or code')
    .fill(reference.toLowerCase().replace(/..../, '$&-'));
  await page.keyboard.press('Enter');
  await page.getByRole('button', { name: 'Cancel seats' }).click();
  await page.getByRole('checkbox').first().uncheck();
  await page.getByText('Goes back:').waitFor();
  await page.getByRole('button', { name: 'Cancel now' }).click();
  await page.getByRole('cell', { name: 'Canceled' }).waitFor();

  await page.getByRole('button', { name: 'Refund' }).click();
  await page.getByRole('checkbox', { name: /^Seat/ }).check();
  await page.getByLabel('Amount').fill('1');
  await page.getByLabel('Reason').fill('Cold hall');
  await page.getByText('The seats stay booked.').waitFor();
  await page.getByRole('button', { name: 'Refund now' }).click();
  await page.getByRole('dialog').waitFor({ state: 'detached' });
  await page.getByRole('cell', { name: 'Valid' }).waitFor();
  await page.getByRole('button', { name: 'Refund' }).click();
  await page.getByRole('checkbox', { name: /1[.,]00.* refunded/ }).waitFor();
  await check(page, 'dialog of a refund');
});

test('a hall is drawn, with undo, and saved', async () => {
  const cinema = await newCinema();
  const page = await visitAs('manager', '/staff');
  await workAt(page, cinema);
  await page.goto('/staff/halls/new');
  const place = (row: number, at: number) => page.locator(`[data-row="${row}"][data-at="${at}"]`);
  const save = page.getByRole('button', { name: /^Save/ });
  await page.getByText('VIP', { exact: true }).click();
  await place(7, 0).hover();
  await page.mouse.down();
  await place(7, 13).hover();
  await page.mouse.up();
  await page.getByRole('gridcell', { name: 'Row H, seat 7, VIP' }).first().waitFor();

  await page.getByText('No seat', { exact: true }).click();
  await place(0, 0).click();
  await page.getByRole('button', { name: 'Save 111 seats' }).waitFor();
  await page.keyboard.press('Control+z');
  await page.getByRole('button', { name: 'Save 112 seats' }).waitFor();

  // The marked row disappears, first by its removal and then by undo.
  const press = (name: string) => page.getByRole('button', { name, exact: true }).click();
  await press('Row H');
  await press(halls.removeRow);
  await page.getByRole('button', { name: 'Save 98 seats' }).waitFor();
  await press(halls.undo);
  await press('Row H');
  await press(halls.rowBehind);
  await page.getByRole('button', { name: 'Save 126 seats' }).waitFor();
  await press(halls.undo);
  await page.getByText(halls.markHint).waitFor();

  await page.getByText('Companion', { exact: true }).click();
  await place(0, 0).click();
  await page.getByText('A 1: a companion seat needs a wheelchair space').waitFor();
  assert.ok(await save.isDisabled());
  await page.keyboard.press('Control+z');

  await save.click();
  await focused(page, page.getByLabel('Name'));
  await page.getByLabel('Name').fill(unique('Hall'));
  await save.click();
  await page.getByRole('link', { name: /^Hall / }).click();
  // In the plan and in the preview.
  await until(async () => (await page.getByRole('gridcell', { name: /VIP$/ }).count()) === 2 * 14);
});

test('staff pages have no accessibility faults', async () => {
  const { cinema, day, show, sale } = await awkwardProgramme();
  const { hall_id } = await get<{ hall_id: string }>(`/v1/shows/${show}`);
  const page = await visitAs('manager', '/staff');
  await workAt(page, cinema, day);
  await page.locator('.slot.past').waitFor();
  await check(page, '/staff');

  await page.goto('/staff/shows');
  await workAt(page, cinema, day);
  await page.locator('.lane > .canceled').waitFor();
  await check(page, '/staff/shows');
  await page.locator('.published > .block').first().dblclick();
  await page.getByRole('dialog').waitFor();
  await check(page, 'dialog of a show');

  await page.goto('/staff/reports');
  await page.locator('.takings .share').first().waitFor();
  await check(page, '/staff/reports');

  const pages: [string, string][] = [
    [`/staff/counter/${show}`, '.counts'],
    [`/staff/door?show=${sale.show_id}`, '.camera'],
    [`/staff/halls/${hall_id}`, '.plan'],
    [`/staff/bookings?show=${sale.show_id}`, `text=${sale.reference}`],
    [`/staff/bookings?reference=${sale.reference}`, '.payments'],
  ];
  for (const [address, content] of pages) {
    await page.goto(address);
    await page.locator(content).waitFor({ state: 'attached' });
    await check(page, address);
  }
});

test('the counter shows seats that were sold before it was opened', async () => {
  const show = await newShow();
  await sell(show, 2);
  const page = await visitAs('employee', `/staff/counter/${show}`);
  await until(async () => (await page.getByRole('gridcell', { name: /, sold/ }).count()) === 2);
});
