// An evening at the door, for its test and its pictures.

import type { BrowserContextOptions, Page } from 'playwright-core';

import { get, list, post, put, until } from './api.ts';
import { visit } from './browser.ts';
import { now } from './clock.ts';
import { newCinema, newShow, sell, unique, untilListed } from './fixtures.ts';

const inQuarters = (count: number) => new Date((Math.ceil(now() / 900_000) + count) * 900_000).toISOString();

export const groupCode = async (id: string) => (await get<{ code: string }>(`/v1/reservations/${id}/group-code`)).code;

export async function scan(page: Page, code: string): Promise<void> {
  await page.getByLabel('Code of the booking').fill(code);
  await page.keyboard.press('Enter');
}

/** Two shows start soon, and one later. Two adults and two students have the seats C3 to C6 of the first. */
export async function evening() {
  const localized = [{ country: 'DE', title: 'Paper Moons', age_rating: { label: 'FSK 12', min_age: 12 } }];
  const film = await post('/v1/movies', { title: unique('Moons'), runtime_min: 100, localized });
  const cinema = await newCinema(undefined, undefined, { country: 'DE' });
  const prices = ['adult', 'student'].map(category => ({ seat_type: 'standard', category, amount: 900 }));
  const terms = {
    categories: [
      { code: 'adult', label: 'Adult' },
      { code: 'student', label: 'Student', proof: 'Student card' },
    ],
  };
  await put(`/v1/cinemas/${cinema.id}/price-card`, { currency: 'EUR', terms, rules: [{ name: 'Always', prices }] });
  const plan = async (name: string, quarters: number) => {
    const hall = await post(`/v1/cinemas/${cinema.id}/halls`, { name, grid: { rows: 4, seats: 8 } });
    const { id } = await post('/v1/shows', { hall_id: hall.id, movie_id: film.id, starts_at: inQuarters(quarters) });
    await untilListed(cinema, show => show.id === id);
    return id;
  };
  const shows = { first: await plan('Hall 1', 1), nextDoor: await plan('Hall 2', 2), late: await plan('Hall 3', 12) };
  const seats = [3, 4, 5, 6].map(number => ({ seat: `C${number}`, category: number < 5 ? 'adult' : 'student' }));
  const { id: family } = await post(`/v1/shows/${shows.first}/reservations`, { seats, guest: true });
  await post(`/v1/reservations/${family}/payments`, { method: 'cash' });
  return { cinema, shows, family };
}

/** A new browser that is enrolled as a scanner, and has this many tickets of a show. */
export async function openScanner(cinema: { id: string }, tickets: number, options?: BrowserContextOptions) {
  const { code } = await post<{ code: string }>(`/v1/cinemas/${cinema.id}/devices`, { name: 'Foyer', job: 'door' });
  const page = await visit('/staff/enrol', options);
  await page.getByLabel('Code').fill(code);
  await page.keyboard.press('Enter');
  await page.getByText(`0 of ${tickets} tickets admitted`).waitFor();
  return page;
}

/** Sells two tickets in this region. The returned function admits one through the API, and one at a new scanner. */
export async function waitingPair(region: string): Promise<() => Promise<void>> {
  const cinema = await newCinema(undefined, region);
  const show = await newShow({ region, cinema, start: inQuarters(1) });
  const ticket = await groupCode((await sell(show, 2)).id);
  return async () => {
    const page = await openScanner(cinema, 2);
    await scan(page, ticket);
    await page.getByRole('checkbox', { name: 'Adult' }).first().uncheck();
    await page.getByRole('button', { name: 'Admit 1 of 2' }).click();
    await post(`/v1/cinemas/${cinema.id}/check-ins`, { ticket, nonce: 'first' });
    const tickets = () => list<{ status: string }>(`/v1/shows/${show}/door-list`);
    await until(async () => (await tickets()).every(({ status }) => status === 'admitted'));
  };
}
