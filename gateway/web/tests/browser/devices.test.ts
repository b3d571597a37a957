import assert from 'node:assert/strict';
import { test } from 'node:test';

import type { Page } from 'playwright-core';

import { here, post, put, until } from './api.ts';
import { check } from './axe.ts';
import { visit, visitAs, workAt } from './browser.ts';
import { newAddress, newCinema, unique } from './fixtures.ts';

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });

/** A new browser, and those of its requests that the gateway sends to `global`. */
async function enrol(code: string): Promise<{ page: Page; toGlobal: string[] }> {
  const page = await visit('/staff/enrol', { viewport: { width: 1024, height: 768 } });
  const toGlobal: string[] = [];
  page.on('request', request => {
    if (/^\/(session|v1\/(auth|me|users|companies))\b/.test(new URL(request.url()).pathname))
      toGlobal.push(request.url());
  });
  await page.getByLabel('Code').fill(code.toLowerCase());
  await page.keyboard.press('Enter');
  return { page, toGlobal };
}

test('a cashier works at an enrolled till with a PIN, until she leaves the team', async () => {
  const cinema = await newCinema();
  const [username, password] = [unique('eva').replace(' ', '-'), unique('a long password')];
  const { id } = await post('/v1/auth/signup', { username, password, email: newAddress('eva'), name: 'Eva Example' });
  await put(`/v1/users/${id}/roles`, [{ role: 'employee', region: here }]);
  const phone = await visit('/sign-in?next=/staff/pin');
  await phone.getByLabel('Email address or username').fill(username);
  await phone.getByLabel('Password').fill(password);
  await phone.keyboard.press('Enter');
  await workAt(phone, cinema);
  await phone.getByLabel('New PIN').fill('2580');
  await phone.getByLabel('Repeat the PIN').fill('2580');
  await phone.keyboard.press('Enter');
  await phone.getByText('You have a PIN').waitFor();
  await check(phone, 'my PIN');

  const office = await visitAs('manager', '/staff/devices');
  await workAt(office, cinema);
  await button(office, 'Add a device').click();
  await office.getByLabel('Name', { exact: true }).fill('Till 1');
  await button(office, 'Create code').click();
  const { page, toGlobal } = await enrol(await office.locator('.enrolment-code').innerText());
  await button(page, 'Eva Example').click();
  for (const key of ['0', '8', '5', '2', 'OK']) await button(page, key).click();
  await page.getByText('Wrong PIN. 4 attempts left.').waitFor();
  await check(page, 'the PIN pad');
  const signIn = async () => {
    const till = page.waitForResponse(response => response.url().endsWith(`${cinema.id}/till`) && response.ok());
    await page.getByLabel('PIN').fill('2580');
    await page.keyboard.press('Enter');
    await till;
  };
  await signIn();
  await page.reload();
  await button(page, 'Change cashier').click();
  await button(page, 'Eva Example').click();
  await signIn();

  await put(`/v1/users/${id}/roles`, [{ role: 'customer' }]);
  await until(async () => {
    const [till] = await Promise.all([page.waitForResponse(/\/v1\/.*\/(till|cashiers)$/), page.reload()]);
    return till.status() === 401 || till.url().endsWith('cashiers');
  });
  await page.getByText('Who is at the till?').waitFor();
  assert.deepEqual(toGlobal, []);
  await office.reload();
  await office.getByRole('row', { name: /Eva Example.*No right to sell here/ }).waitFor();
  await check(office, 'devices');
  await office
    .getByRole('row', { name: /Till 1.*Enrolled/ })
    .getByRole('button')
    .click();
  await button(office, 'Revoke').click();
  await office.getByText('No devices yet.').waitFor();
  await page.reload();
  await page.getByRole('link', { name: 'Enrol this device' }).waitFor();
});

test('a scanner opens the door without a PIN, but not the till, and its code works once', async () => {
  const { id } = await newCinema();
  const { code } = await post<{ code: string }>(`/v1/cinemas/${id}/devices`, { name: 'Foyer', job: 'door' });
  const { page, toGlobal } = await enrol(code);
  await page.waitForURL('/staff/door');
  const [shows] = await Promise.all([page.waitForResponse(new RegExp(`/v1/cinemas/${id}/shows`)), page.reload()]);
  assert.equal(shows.status(), 200);
  await page.goto('/staff/till');
  await page.getByText('This device is a scanner').waitFor();
  assert.deepEqual(toGlobal, []);
  const second = (await enrol(code)).page;
  await second.getByText('The code is wrong, used or expired.').waitFor();
  await check(second, 'enrolment');
});
