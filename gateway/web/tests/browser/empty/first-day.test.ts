// From `marquee up --empty` to a sold ticket and an invited cashier, through the pages alone. It needs a platform of its own.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Locator, Page } from 'playwright-core';

import { until } from '../api.ts';
import { check } from '../axe.ts';
import { giveName, seat, visit, visitAs } from '../browser.ts';
import { dayIn } from '../fixtures.ts';
import { invitationLink } from '../team.ts';

const press = (within: Page | Locator, name: string | RegExp) =>
  within.getByRole('button', { name, exact: true }).click();
const follow = (page: Page, name: string) => page.getByRole('link', { name, exact: true }).click();

async function fill(within: Page | Locator, fields: Record<string, string>): Promise<void> {
  for (const [label, value] of Object.entries(fields)) await within.getByLabel(label, { exact: true }).fill(value);
}

/** Returns to the checklist. Lists follow a change with a delay, so it is loaded until it has the step. */
async function expectDone(page: Page, count: number): Promise<void> {
  const progress = page.locator('.checklist summary');
  await until(async () => {
    await page.goto('/staff');
    return !!(await progress.textContent())?.includes(`${count} of 8 done`);
  });
  if (!(await page.locator('.checklist ol').isVisible())) await progress.click();
}

async function addCinema(page: Page): Promise<void> {
  await page.getByRole('heading', { name: 'Welcome' }).waitFor();
  await follow(page, 'Add a cinema');
  await fill(page, { Name: 'Lighthouse', 'Street and number': '1 Market Square', City: 'Dublin' });
  await page.getByLabel('Country').selectOption({ label: 'Ireland' });
  await fill(page, { 'Position on the map': 'Dublin' });
  await press(page, 'Create the cinema');
  await page
    .locator('.field', { has: page.locator(':focus') })
    .getByText('Enter latitude and longitude')
    .waitFor();
  await check(page, 'the form of a new cinema');
  await fill(page, { 'Position on the map': '53.3487, -6.2790' });
  await press(page, 'Create the cinema');
  await page.getByText('1 of 8 done').waitFor();
  await check(page, 'the checklist');
}

async function addHallPricesAndFilm(page: Page): Promise<void> {
  await follow(page, 'Add a hall');
  await fill(page, { Name: 'Screen 1' });
  await page.getByLabel('Step-free access').check();
  await press(page, 'Save 112 seats');
  await page.getByRole('row', { name: /Screen 1.*112.*Step-free access/ }).waitFor();
  await expectDone(page, 2);

  await follow(page, 'Set the prices');
  await press(page, 'Add a rule');
  await fill(page.getByRole('group', { name: 'Rule 1', exact: true }), {
    Name: 'Regular',
    'Standard, Adult': '12.50',
    'Standard, Child': '8',
  });
  await press(page, 'Save');
  await page.getByText('Unsaved changes').waitFor({ state: 'detached' });
  await expectDone(page, 3);

  await follow(page, 'Add a film');
  await fill(page, { Title: 'Paper Moons', 'Length in minutes': '95' });
  await press(page, 'Save film');
  await page.getByRole('dialog').waitFor({ state: 'detached' });
  await expectDone(page, 4);
}

async function planShow(page: Page): Promise<void> {
  await follow(page, 'Plan a show');
  const dialog = page.getByRole('dialog');
  await dialog.getByRole('searchbox', { name: 'Film' }).fill('Paper');
  await press(dialog, /^Paper Moons/);
  await fill(dialog, { Date: dayIn(2), Time: '20:00' });
  await press(dialog, 'Add to the plan');
  await press(page, /^Publish/);
  await press(dialog, 'Publish now');
  await page.getByText('The programme is published.').waitFor();
  await expectDone(page, 5);
}

async function tryServicesAndWriteTexts(page: Page): Promise<void> {
  await follow(page, 'Check payments');
  await press(page, 'Check the key');
  await page.getByText('The payment provider accepts the key.').waitFor();
  await press(page, 'Send me a test mail');
  await page.getByText(/^The test mail to /).waitFor();
  await check(page, '/staff/settings');
  await expectDone(page, 7);

  await follow(page, 'Write the texts');
  for (const at of [0, 1, 2]) await page.locator('textarea').nth(at).fill('Lighthouse Ltd, 1 Market Square, Dublin');
  await press(page, /^Save/);
  await page.locator('.toast').waitFor();
  await expectDone(page, 8);
}

/** Returns the page of the cashier, who has accepted. */
async function inviteCashier(page: Page): Promise<Page> {
  const address = 'cora@example.org';
  await follow(page, 'Invite your colleagues');
  await press(page, 'Invite a colleague');
  await fill(page.getByRole('dialog'), { 'Email address': address });
  await press(page, 'Send invitation');
  const cashier = await visit(await invitationLink(address));
  await fill(cashier, { 'Your name': 'Cora Example', Username: 'cora', Password: 'seven green lamps' });
  await press(cashier, 'Create account and join');
  await cashier.waitForURL('/staff');
  return cashier;
}

test('an admin sets up a cinema, a customer buys a ticket, and an invited cashier finds it', async () => {
  const admin = await visitAs('admin', '/staff');
  await addCinema(admin);
  await addHallPricesAndFilm(admin);
  await planShow(admin);
  await tryServicesAndWriteTexts(admin);
  const cashier = await inviteCashier(admin);

  const customer = await visit('/');
  // The only cinema needs no choice.
  await customer.getByText('Screen 1: Step-free access').waitFor();
  await customer.getByRole('link', { name: /^20:00/ }).click();
  // As usual in Ireland; most countries of the euro write "12,50 €".
  await customer.locator('.legend').getByText('€12.50').waitFor();
  await seat(customer, 'D', 7).click();
  await press(customer, 'Continue to payment');
  await giveName(customer);
  await press(customer, /^Pay/);
  await customer.getByRole('img', { name: /QR code/ }).waitFor();

  const sidebar = cashier.getByRole('navigation', { name: 'Staff pages' }).getByRole('link');
  await sidebar.first().waitFor();
  assert.deepEqual(await sidebar.allTextContents(), [
    'Overview',
    'Till',
    'Door',
    'Programme',
    'Prices',
    'Bookings',
    'My PIN',
  ]);
  await cashier.getByRole('searchbox', { name: 'Look up' }).fill('Ann Example');
  const found = cashier.getByRole('dialog').getByRole('link', { name: /Ann Example/ });
  await until(async () => {
    await cashier.keyboard.press('Enter');
    await found.or(cashier.getByText('No booking or customer matches.')).waitFor();
    if (await found.isVisible()) return true;
    await cashier.getByRole('button', { name: 'Close' }).click();
    await cashier.getByRole('searchbox', { name: 'Look up' }).focus();
    return false;
  });
  await check(cashier, 'the results of the search box');
  await found.click();
  await cashier.getByRole('cell', { name: 'Valid' }).waitFor();
});
