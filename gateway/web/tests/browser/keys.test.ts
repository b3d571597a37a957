import assert from 'node:assert/strict';
import { randomUUID } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';

import { base, here, post, put, until } from './api.ts';
import { check } from './axe.ts';
import { visit } from './browser.ts';
import { newAddress, newCinema, unique } from './fixtures.ts';

const statusOf = async (path: string, token: string, method = 'GET') =>
  (await fetch(base + path, { method, headers: { authorization: `Bearer ${token}` } })).status;

void test('a manager creates and revokes a key that only reads, and downloads who wants news', async () => {
  const company = unique('Chain');
  const { id: company_id } = await post('/v1/companies', { name: company });
  const cinema = await newCinema('Apollo', here, { company_id });
  const mia = { username: `mia-${randomUUID().slice(0, 8)}`, password: 'seven green lamps' };
  const { id } = await post('/v1/auth/signup', { ...mia, email: newAddress('mia'), name: 'Mia' });
  await put(`/v1/users/${id}/roles`, [{ role: 'manager', company_id }]);
  const email = newAddress('ann');
  const guest = await post<{ access_token: string }>('/v1/auth/guest', { email, name: '=Ann' });
  assert.equal(await statusOf(`/v1/me/consents/${company_id}`, guest.access_token, 'PUT'), 204);

  const page = await visit('/sign-in?next=/staff/keys');
  const field = (label: string) => page.getByLabel(label, { exact: true });
  const button = (name: string) => page.getByRole('button', { name, exact: true });
  await page.getByLabel('Email address or username').fill(mia.username);
  await field('Password').fill(mia.password);
  await page.keyboard.press('Enter');
  await button('Create a key').click();
  await field('Name').fill('Agency');
  assert.deepEqual(await field('Where').locator('option').allTextContents(), [
    `All cinemas of ${company}`,
    cinema.name,
  ]);
  await page.keyboard.press('Enter');
  const key = await field('Key').inputValue();
  await button('Done').click();
  await page.getByText(`Read only (${company})`).waitFor();
  assert.equal(await statusOf('/v1/events', key), 200);
  assert.equal(await statusOf(`/v1/cinemas/${cinema.id}`, key, 'PATCH'), 403);
  await button('Revoke: Agency').click();
  await button('Revoke').click();
  await until(async () => (await statusOf('/v1/events', key)) === 401);

  await page.getByRole('link', { name: 'Newsletter' }).click();
  await field('Addresses').waitFor();
  await check(page, 'newsletter');
  await button('Download').click();
  await page.getByText('There are no such addresses.').waitFor();
  await field('Addresses').selectOption('All addresses');
  const [file] = await Promise.all([page.waitForEvent('download'), button('Download').click()]);
  const cells = readFileSync(await file.path(), 'utf8')
    .split('\r\n')[1]!
    .split(',');
  assert.deepEqual([cells[0], cells[1], cells[3]], [`"${email}"`, `"'=Ann"`, 'false']);
});
