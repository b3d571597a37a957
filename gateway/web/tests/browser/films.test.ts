import assert from 'node:assert/strict';
import { test } from 'node:test';

import type { Film, Region } from '../../src/api/types.ts';
import { get, list, until } from './api.ts';
import { check } from './axe.ts';
import { visit, visitAs, workAt } from './browser.ts';
import { newCinema, newFilm, newShow, unique } from './fixtures.ts';
import { longTest } from './long.ts';

test('a manager adds a film with its German title and a poster, and customers see them', async () => {
  const [cinema, title] = [await newCinema(undefined, undefined, { country: 'DE' }), unique('Salt Roads')];
  const sister = await newCinema('Sister');
  const page = await visitAs('manager', '/staff/films');
  await workAt(page, cinema);
  const field = (label: string) => page.getByRole('dialog').getByLabel(label, { exact: true });
  const press = (name: string) => page.getByRole('button', { name, exact: true }).click();
  await press('Add a film');
  await field('Title').fill(title);
  await field('Length in minutes').fill('101');
  await press('Add a country or language');
  await field('Local title').fill('Salzstraßen');
  await field('Local rating').fill('FSK 12');
  await field('Minimum age').fill('12');
  await field('With an adult from').fill('16');
  await page.getByText('Trailer and ids').click();
  await field('Link to the trailer').fill('https://example.org/trailer');
  await press('Save film');
  await page.getByText('Must be lower than the minimum age').waitFor();
  await field('With an adult from').fill('6');
  await press('Save film');
  await page.getByRole('row', { name: title }).getByText('FSK 12').waitFor();

  await press(title);
  await page.getByRole('note').waitFor();
  const upload = (buffer: Buffer) =>
    page.locator('input[type=file]').setInputFiles({ name: 'poster.png', mimeType: 'image/png', buffer });
  await upload(Buffer.from('<script>alert(1)</script>'));
  await page.getByText('This file is not a JPEG, PNG or WebP image.').waitFor();
  await upload(await page.screenshot());
  await page.getByRole('button', { name: 'Remove the picture' }).waitFor();
  await check(page, 'a film');

  let film: Film | undefined;
  const search = `/v1/movies?q=${encodeURIComponent(title)}`;
  await until(async () => !!(film = (await list<Film>(search)).find(found => found.title === title)));
  await newShow({ film: film!, cinema });
  const customer = await visit(`/films/${film!.id}`);
  await customer.getByRole('heading', { level: 1, name: 'Salzstraßen' }).waitFor();
  await customer.getByRole('link', { name: 'Watch the trailer' }).waitFor();
  const url = (await customer.locator('.poster image').getAttribute('href'))!;
  for (const { name } of await list<Region>('/v1/regions')) assert.match(await get<string>(url, name), /JFIF/);
  const size = await customer.evaluate(async src => {
    const image = Object.assign(new Image(), { src });
    await image.decode();
    return [image.width, image.height];
  }, url);
  assert.deepEqual(size, [640, 960]);
  await press('Remove the picture');
  await page.getByRole('dialog').locator('.poster image').waitFor({ state: 'detached' });
  await assert.rejects(get(url), /: 404 /);

  await newShow({ film: film!, cinema: sister });
  const colleague = await visitAs('admin', `/staff/films?film=${film!.id}`);
  await colleague.getByText('A change also affects the programme of').filter({ hasText: sister.name }).waitFor();

  // The colleague saves first.
  await colleague.getByLabel('Genre').fill('Western');
  await colleague.getByRole('button', { name: 'Save film' }).click();
  await colleague.getByRole('dialog').waitFor({ state: 'detached' });
  await field('Genre').fill('Drama');
  await press('Save film');
  await page.getByRole('alert').getByRole('button').click();
  await until(async () => (await field('Genre').inputValue()) === 'Western');
});

longTest('a manager copies a shared film and deletes the copy, on a tablet in the dark', async () => {
  const film = await newFilm();
  const options = { viewport: { width: 820, height: 1180 }, colorScheme: 'dark' } as const;
  const page = await visitAs('manager', `/staff/films?film=${film.id}`, options);
  const press = (name: string) => page.getByRole('button', { name, exact: true }).last().click();
  await press('Make an own copy');
  await check(page, 'a new film');
  await press('Save film');
  const copy = page.getByRole('row', { name: film.title }).filter({ hasText: 'Own film' });
  await copy.waitFor();
  await check(page, 'films');
  await copy.getByRole('button').click();
  await press('Delete film');
  await page.getByText('Its shows and tickets stay valid').waitFor();
  await press('Delete film');
  await copy.waitFor({ state: 'detached' });
});
