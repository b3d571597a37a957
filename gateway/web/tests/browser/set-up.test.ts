import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Page } from 'playwright-core';

import type { CinemaDetails } from '../../src/api/types.ts';
import { get, post, until } from './api.ts';
import { check } from './axe.ts';
import { visitAs, workAt } from './browser.ts';
import { newCinema, newShow } from './fixtures.ts';
import { longTest } from './long.ts';

const press = (page: Page, name: string) => page.getByRole('button', { name, exact: true }).last().click();

test('two managers who edit one cinema do not overwrite each other', async () => {
  const cinema = await newCinema();
  const first = await visitAs('manager', '/staff/settings');
  await workAt(first, cinema);
  await first.getByLabel('Advertising').fill('15');
  const second = await first.context().newPage();
  await second.goto('/staff/settings');
  await second.getByLabel('Advertising').fill('25');
  await press(second, 'Save the defaults');
  await second.getByText('Saved.', { exact: true }).waitFor();

  await press(first, 'Save the defaults');
  await first.getByText('Somebody else has changed this').waitFor();
  assert.equal(await first.getByLabel('Advertising').inputValue(), '15');
  await press(first, 'Load their version');
  await first.getByText('Somebody else has changed this').waitFor({ state: 'detached' });
  await first.waitForFunction(
    () => document.querySelector<HTMLInputElement>('[name$=advertising_min]')?.value === '25',
  );
});

test('a hall with free seating is added, renamed and deleted, and one with a show is retired', async () => {
  const cinema = await newCinema();
  await newShow({ cinema, hall: 'Grand' });
  const page = await visitAs('manager', '/staff/halls');
  await workAt(page, cinema);
  await page.getByRole('link', { name: 'Add a hall' }).click();
  await page.getByLabel('Name').fill('Garden');
  await page.getByLabel('Free seating').check();
  await page.getByLabel('Places', { exact: true }).fill('57');
  await page.getByLabel('Wheelchair places').fill('3');
  await press(page, 'Create the hall');
  await page.getByRole('row', { name: /Garden 60 Free seating/ }).waitFor();
  await check(page, '/staff/halls');

  await page.getByRole('link', { name: 'Garden' }).click();
  await page.getByLabel('Name').fill('Roof');
  await page.keyboard.press('Enter');
  await page.getByRole('heading', { name: 'Roof' }).waitFor();
  await press(page, 'Delete the hall');
  await page.getByRole('dialog').getByRole('button', { name: 'Delete the hall' }).click();

  await page.getByRole('link', { name: /^Grand/ }).click();
  await press(page, 'Delete the hall');
  await page.getByRole('dialog').getByRole('button', { name: 'Delete the hall' }).click();
  await page.getByText('Retire it instead.').waitFor();
  await page.keyboard.press('Escape');
  await press(page, 'Retire the hall');
  await page.getByRole('dialog').getByRole('button', { name: 'Retire the hall' }).click();
  await page.getByText('This hall is retired').waitFor();
  const { halls } = await get<CinemaDetails>(`/v1/cinemas/${cinema.id}`);
  assert.deepEqual(
    halls.map(hall => hall.retired),
    [true],
  );
});

longTest('on a tablet, the menu leads to the cinemas, and the search box to a gift card', async () => {
  const cinema = await newCinema();
  const card = { amount: 2500, paid_with: 'free' };
  const { code } = await post<{ code: string }>(`/v1/cinemas/${cinema.id}/gift-cards`, card);
  const page = await visitAs('manager', '/staff', { viewport: { width: 820, height: 1180 } });
  await workAt(page, cinema);
  await press(page, 'Menu');
  await page.getByRole('link', { name: 'Settings', exact: true }).click();
  await page.getByRole('link', { name: 'Cinemas', exact: true }).click();
  await page.getByRole('rowheader', { name: cinema.name }).waitFor();
  await check(page, '/staff/cinemas');

  await page.keyboard.press('Control+k');
  await page.keyboard.type(code);
  await page.keyboard.press('Enter');
  await page.getByRole('link', { name: /^Gift card, 25,00/ }).click();
  await page.getByRole('rowheader', { name: /25,00/ }).waitFor();
});

test('a hall’s new name is not lost silently when only its seats are saved', async () => {
  const hall = await post(`/v1/cinemas/${(await newCinema()).id}/halls`, { name: 'Blue', grid: { rows: 2, seats: 4 } });
  const page = await visitAs('manager', `/staff/halls/${hall.id}`);
  const mayLeave = () => page.evaluate(() => dispatchEvent(new Event('beforeunload', { cancelable: true })));
  await page.getByLabel('Name', { exact: true }).fill('Green');
  for (const name of ['Add a row', 'Save 12 seats']) await page.getByRole('button', { name }).click();
  await page.getByText('The settings above are not saved yet.').waitFor();
  assert.equal(await mayLeave(), false);
  await page.getByRole('button', { name: 'Save the settings' }).click();
  await until(mayLeave);
});
