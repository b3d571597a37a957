import assert from 'node:assert/strict';
import { test } from 'node:test';

import type { Cinema } from '../../../src/api/types.ts';
import { base, get, here, list, put, until } from '../api.ts';
import { giveName, seat, visit, visitAs, workAt } from '../browser.ts';
import { waitingPair } from '../door.ts';
import { dayIn, newCinema, newShow } from '../fixtures.ts';
import { isLong } from '../long.ts';
import { canLose, kill } from '../platform.ts';
import { skipUnless } from '../skip.ts';
import { buyFromHomePage } from '../stranger.ts';

const regions = await list<{ name: string; display_name: string; url: string }>('/v1/regions');
const lost = regions.find(({ name }) => name !== here);
// Of two regions, one alone is no majority and sells nothing.
const skip = skipUnless(
  regions.length >= 3 && !!lost && canLose(lost.name),
  'losing a region needs three regions on this machine',
);

async function isUp(): Promise<boolean> {
  const items = await list<{ status: string }>('/v1/regions');
  return items.every(({ status }) => status === 'up');
}

/** A cinema with one show, in two days. */
async function cinemaIn(region: string): Promise<Cinema> {
  const cinema = await newCinema('Astor', region);
  await newShow({ region, cinema });
  return cinema;
}

/** The cinema's region is lost. */
async function workWithout(cinema: Cinema): Promise<void> {
  const page = await visitAs('admin', '/staff');
  await workAt(page, cinema, dayIn(2));
  await page.getByRole('listitem').getByText('1 of 160 seats sold').waitFor();
  const dialog = page.getByRole('dialog');
  for (const name of ['Open shift', 'Close shift']) {
    await page.getByRole('button', { name }).click();
    await dialog.getByRole('textbox').first().fill('100');
    await dialog.getByRole('button', { name }).click();
    await dialog.getByRole('textbox').first().waitFor({ state: 'detached' });
  }
  await dialog.getByRole('row', { name: /Difference/ }).waitFor();

  await page.goto('/staff/reports');
  await page.getByText('These figures are from a copy').waitFor();

  await page.goto('/staff/shows');
  await workAt(page, cinema, dayIn(3));
  await page.getByRole('button', { name: 'Add a show', exact: true }).click();
  await page.locator('.films button').first().click();
  await page.getByRole('button', { name: 'Add to the plan' }).click();
  await page.getByRole('button', { name: 'Publish 1 change' }).click();
  await page.getByText('This has to wait until your cinema’s region is reachable again').waitFor();
}

test('a region is killed: its customers finish, a stranger buys, and its staff work', { skip }, async () => {
  const { name, display_name } = lost!;
  const cinema = await cinemaIn(name);
  await put(`/v1/cinemas/${cinema.id}/till`, { cash: 'shifts' });
  const admitPair = await waitingPair(name);
  const operator = await visitAs('operator', '/operator');
  const customer = await visit(`/shows/${await newShow({ region: name })}`);
  await seat(customer, 'C', 3).click();
  const atBank = await visit(new URL(customer.url()).pathname);
  await seat(atBank, 'D', 5).click();
  await atBank.getByRole('button', { name: 'Continue to payment' }).click();
  await giveName(atBank);
  await atBank.getByLabel('Card with 3-D Secure').check();
  await atBank.getByRole('button', { name: /^Pay/ }).click();
  await atBank.getByRole('heading', { name: 'Test bank' }).waitFor();
  await operator.locator(`#${name}`).getByText('Up', { exact: true }).waitFor();
  const restart = await kill(name);
  try {
    await seat(customer, 'C', 4).click();
    await customer.getByRole('button', { name: 'Continue to payment' }).click();
    await giveName(customer);
    await customer.getByText('Your seats are held for').waitFor();

    await operator.getByRole('heading', { name: `${display_name} is down` }).waitFor();
    await operator.locator(`#${name}`).getByText('before the loss').waitFor();

    await customer.getByRole('button', { name: /^Pay/ }).click();
    await customer.getByRole('img', { name: 'QR code for everybody' }).waitFor();

    await atBank.getByRole('button', { name: 'Confirm' }).click();
    await atBank.getByRole('img', { name: 'QR code of seat D5' }).waitFor();

    const stranger = await visit('/');
    await buyFromHomePage(stranger, cinema);
    await until(async () => {
      const found = await list<{ cinema_id: string }>(
        `/v1/shows?all_regions=true&q=night+train&from=${dayIn(2)}&limit=200`,
      );
      return found.some(show => show.cinema_id === cinema.id);
    });
    assert.equal((await get<{ shows: unknown[] }>(`/v1/cinemas/${cinema.id}/feed.json`)).shows.length, 1);
    assert.match(await get<string>(`/v1/cinemas/${cinema.id}/feed.ics`), /^SUMMARY:Night Train/m);
    await workWithout(cinema);
    await admitPair();
  } finally {
    // Also after a failure, because the other tests need all regions.
    await restart();
    await until(isUp);
  }
});

for (const { name } of isLong ? regions : []) {
  test(`a stranger buys from the home page in a cinema of ${name} while that region is lost`, { skip }, async () => {
    const cinema = await cinemaIn(name);
    const baseURL = name === here ? lost!.url : base;
    const restart = await kill(name);
    try {
      const stranger = await visit('/', { baseURL });
      await buyFromHomePage(stranger, cinema);
    } finally {
      await restart();
      await until(isUp);
    }
  });
}
