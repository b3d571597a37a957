import assert from 'node:assert/strict';
import { randomUUID } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';

import { base, post, put } from './api.ts';
import { check } from './axe.ts';
import { visit } from './browser.ts';
import { newAddress, newShow } from './fixtures.ts';

void test('an admin exports and erases a person with two guest checkouts', async () => {
  const [email, show] = [newAddress('ann'), await newShow()];
  for (const seat of ['C1', 'D1']) {
    const guest = await post<{ access_token: string }>('/v1/auth/guest', { email, name: 'Ann Example' });
    const held = await fetch(`${base}/v1/shows/${show}/reservations`, {
      method: 'POST',
      headers: {
        authorization: `Bearer ${guest.access_token}`,
        'content-type': 'application/json',
        'idempotency-key': randomUUID(),
      },
      body: JSON.stringify({ seats: [{ seat }], contact_name: `Ann in ${seat}` }),
    });
    assert.equal(held.status, 201, await held.text());
  }
  // A shared session could be too old to do without the password.
  const admin = { username: `ada-${randomUUID().slice(0, 8)}`, password: 'seven green lamps' };
  const { id } = await post('/v1/auth/signup', { ...admin, email: newAddress('ada'), name: 'Ada' });
  await put(`/v1/users/${id}/roles`, [{ role: 'admin' }]);
  const page = await visit('/sign-in?next=/staff/users');
  await page.getByLabel('Email address or username').fill(admin.username);
  await page.getByLabel('Password').fill(admin.password);
  await page.keyboard.press('Enter');
  const send = async (task: string, action: string) => {
    await page.getByRole('button', { name: task }).click();
    await page.getByLabel('The person’s email address').fill(email.toUpperCase());
    await page.getByRole('button', { name: action }).click();
  };

  const [file] = await Promise.all([page.waitForEvent('download'), send('Export a person', 'Download')]);
  const data = JSON.parse(readFileSync(await file.path(), 'utf8')) as {
    orders: { reservation: { contact_name: string } }[];
  };
  assert.deepEqual(data.orders.map(order => order.reservation.contact_name).toSorted(), ['Ann in C1', 'Ann in D1']);

  await send('Erase a person', 'Erase permanently');
  await page.getByText('Accounts: 0, guests: 2').waitFor();
  assert.deepEqual((await post<{ items: object[] }>('/v1/reservations/search', { q: email })).items, []);
  await send('Export a person', 'Download');
  await page.getByText('No account, guest or invitation has this address.').waitFor();
  await check(page, 'exporting a person');
});
