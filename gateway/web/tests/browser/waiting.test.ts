import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Page } from 'playwright-core';

import { get, post, until } from './api.ts';
import { check } from './axe.ts';
import { visit, visitAs, workAt } from './browser.ts';
import { newAddress, newCinema, newShow, sell } from './fixtures.ts';
import { canReadMails, mailTo } from './platform.ts';
import { skipUnless } from './skip.ts';

const OFFER = 'Waiting list: seats are held for you';

async function mailedLink(address: string, subject: string): Promise<string> {
  await until(() => Promise.resolve(!!mailTo(address, subject)));
  return /\/account\/(verify|tickets)\S+/.exec(mailTo(address, subject)!)![0];
}

/** Joins as a guest, on a phone that opens the mail's link in place of the page. Returns the address. */
async function join(page: Page, place: number): Promise<string> {
  const address = newAddress('ann');
  await page.getByLabel('Name').fill('Ann Example');
  await page.getByLabel('Email').fill(address);
  await page.getByRole('button', { name: 'Join the waiting list' }).click();
  await page.getByText('You are not on the list yet').waitFor();
  await page.goto(await mailedLink(address, 'Confirm your email address'));
  await page.locator('main').getByRole('button').click();
  await page.getByRole('heading', { name: `You are number ${place} on the list` }).waitFor();
  return address;
}

const skip = skipUnless(canReadMails, 'a waiting list needs the mails of a platform on this machine');

test('two guests wait for a sold-out show: the first refuses the offer, and the second pays', { skip }, async () => {
  const cinema = await newCinema();
  const show = await newShow({ cinema, grid: { rows: 1, seats: 2 } });
  const sold = await sell(show, 2);
  const ann = await visit(`/shows/${show}`);
  await ann.getByRole('link', { name: 'Join the waiting list' }).click();
  await ann.getByLabel('Number of seats').selectOption('2');
  await check(ann, 'joining a waiting list');
  await join(ann, 1);
  await check(ann, 'place on a waiting list');
  const bob = await visit(`/waiting/${show}`);
  const address = await join(bob, 2);
  await bob.getByRole('button', { name: 'One seat fewer' }).click();
  await bob.getByText('1 seat', { exact: true }).waitFor();
  await bob.goto('/reservations');
  await bob.getByRole('link', { name: /number 2 on the list/ }).waitFor();
  await check(bob, 'own waiting lists');

  const staff = await visitAs('manager', '/staff');
  await workAt(staff, cinema);
  const lists = staff.getByRole('region', { name: 'Waiting lists' });
  await lists.waitFor();
  await check(staff, 'demand of a cinema');
  await lists.getByRole('link').click();
  await staff.getByText('2 parties wait for 3 seats').waitFor();
  await staff.getByRole('button', { name: 'Pause' }).click();
  await staff.getByText('Paused').waitFor();
  await post(`/v1/reservations/${sold.id}/cancel`, {});
  await staff.getByRole('button', { name: 'Resume' }).click();
  await staff.getByText('1 party waits for 1 seat. Offers: 1 open').waitFor();
  await check(staff, 'demand of a show');

  await ann.reload();
  await ann.getByText('It is your turn').waitFor();
  await check(ann, 'offer');
  await ann.getByRole('link', { name: 'See seats and pay' }).click();
  assert.equal(mailTo(address, OFFER), undefined);
  await ann.getByRole('button', { name: 'Release the seats' }).click();

  const otherDevice = await visit(await mailedLink(address, OFFER));
  await otherDevice.getByRole('button', { name: /^Pay / }).click();
  await until(
    async () => (await get<{ bought: { seats: number } }>(`/v1/shows/${show}/waiting-list`)).bought.seats === 1,
  );

  await ann.goto(`/waiting/${show}`);
  await ann.getByText('Your offer has ended').waitFor();
  for (const name of ['Join the waiting list', 'Leave the list', 'Yes, give up my place']) {
    await ann.getByRole('button', { name }).click();
  }
  await ann.getByText('You have left the list').waitFor();
});
