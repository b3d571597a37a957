import assert from 'node:assert/strict';
import { test } from 'node:test';

import { post, until } from './api.ts';
import { check } from './axe.ts';
import { giveName, seat, visit } from './browser.ts';
import { newShow } from './fixtures.ts';
import { canReadMails, mailTo } from './platform.ts';
import { skipUnless } from './skip.ts';

test('a purchase by keyboard alone, and the tickets without a network', async () => {
  const page = await visit(`/shows/${await newShow()}`);
  const press = async (...keys: string[]) => {
    for (const key of keys) await page.keyboard.press(key);
  };

  await seat(page, 'C', 3).focus();
  await press('Space', 'ArrowRight', 'Space');
  await page.getByRole('status').filter({ hasText: 'Your seats: C3 and C4.' }).waitFor({ state: 'attached' });
  await page.getByRole('button', { name: 'Continue to payment' }).focus();
  await press('Enter');
  await giveName(page);

  await page.getByText('Your seats are held for').waitFor();
  await page.getByRole('button', { name: /^Pay/ }).focus();
  await press('Enter');
  await page.getByRole('img', { name: 'QR code for everybody' }).waitFor();

  // The files of the list are the last that are saved.
  await until(() =>
    page.evaluate(async () => {
      const saved = await (await caches.open('pages')).keys();
      return saved.some(({ url }) => /\/reservations-[^/]+css$/.test(url));
    }),
  );
  await page.context().setOffline(true);
  await page.reload();
  await page.getByText('You are offline.').waitFor();
  await page.getByText('1 Test Street').waitFor();
  await page.getByText('Arriving separately?').click();
  assert.equal(await page.getByRole('img', { name: /QR code of seat/ }).count(), 2);
  await page.getByRole('img', { name: 'QR code for everybody' }).waitFor();
  await page.goto('/reservations');
  await page.getByText('C3, C4').waitFor();
});

const skip = skipUnless(canReadMails, 'the test of a lost mail needs the mails of a platform on this machine');

test('a guest’s tickets open by a new link, and in an account with the address', { skip }, async () => {
  const page = await visit(`/shows/${await newShow()}`);
  await seat(page, 'D', 3).click();
  await page.getByRole('button', { name: 'Continue to payment' }).click();
  const email = await giveName(page);
  await page.getByRole('button', { name: /^Pay/ }).click();
  await page.getByRole('img', { name: 'QR code of seat D3' }).waitFor();
  await until(async () => !!mailTo(email, 'Your tickets'));

  const other = await visit('/reservations');
  await other.getByLabel('Email address').fill(email);
  await other.getByRole('button', { name: 'Send new links' }).click();
  await other.getByText('the mail is on its way').waitFor();
  await until(async () => !!mailTo(email, 'The links to your tickets'));
  const [link] = /\/account\/tickets\?token=\S+/.exec(mailTo(email, 'The links to your tickets')!)!;
  await other.goto(link);
  await other.locator('.booking').filter({ hasText: 'D3' }).click();
  await other.getByRole('img', { name: 'QR code of seat D3' }).waitFor();

  const [username, password] = [email.split('@')[0]!.replace('.', '-'), 'a seat in row D, please'];
  await post('/v1/auth/signup', { username, password, email, name: 'Ann Example' });
  const account = await visit('/sign-in?next=/reservations');
  await account.getByLabel('Email address or username').fill(email);
  await account.getByLabel('Password').fill(password);
  await account.keyboard.press('Enter');
  await account.waitForURL(address => address.pathname === '/reservations');
  await until(async () => !!mailTo(email, 'Confirm your email address'));
  await account.goto(/\/account\/verify\?token=\S+/.exec(mailTo(email, 'Confirm your email address')!)![0]);
  await account.getByRole('button', { name: 'Confirm' }).click();
  await account.getByText('Your email address is confirmed.').waitFor();
  await account.goto('/reservations');
  await account.locator('.booking').filter({ hasText: 'D3' }).click();
  await account.getByRole('img', { name: 'QR code of seat D3' }).waitFor();
});

test('lost responses and double clicks neither reserve nor pay twice', async () => {
  const show = await newShow();
  const page = await visit(`/shows/${show}`);
  const keys = new Set<string | undefined>();
  page.on('request', request => {
    if (request.method() === 'POST' && request.url().endsWith('/reservations'))
      keys.add(request.headers()['idempotency-key']);
  });
  await page
    .getByRole('button', { name: /^Remove seat/ })
    .first()
    .waitFor();
  // The first answer gets lost.
  let lost = false;
  await page.route('**/v1/shows/*/reservations', async route => {
    if (lost) return route.continue();
    lost = true;
    await route.fetch();
    await route.abort();
  });
  await page.getByRole('button', { name: 'Continue to payment' }).click();
  await giveName(page);
  await page.waitForURL('**/reservations/**');
  assert.equal(keys.size, 1);
  await page.goto('/reservations');
  await page.locator('.booking').first().waitFor();
  assert.equal(await page.locator('.booking').count(), 1);

  await page.locator('.booking').click();
  const payments = new Set<string | undefined>();
  page.on('request', request => {
    if (request.method() === 'POST' && request.url().endsWith('/payments'))
      payments.add(request.headers()['idempotency-key']);
  });
  await page.getByRole('button', { name: /^Pay/ }).dblclick();
  await page
    .getByRole('img', { name: /QR code/ })
    .first()
    .waitFor();
  assert.equal(payments.size, 1);
});

test('requests are repeated while the platform is busy', async () => {
  const page = await visit(`/shows/${await newShow()}`);
  await seat(page, 'C', 5).click();
  let isBusy = true;
  await page.route('**/v1/shows/*/reservations', route =>
    isBusy
      ? route.fulfill({ status: 503, headers: { 'retry-after': '2' }, json: { code: 'overloaded' } })
      : route.continue(),
  );
  await page.getByRole('button', { name: 'Continue to payment' }).click();
  await giveName(page);
  await page.getByText('you need not reload the page').waitFor();
  isBusy = false;
  await page.getByText('Your seats are held for').waitFor();
});

test('seats can be changed and released before they are paid', async () => {
  const page = await visit(`/shows/${await newShow()}`);
  await seat(page, 'C', 5).click();
  await page.getByRole('button', { name: 'Continue to payment' }).click();
  await giveName(page);
  await page.getByRole('link', { name: 'Change seats' }).click();
  await seat(page, 'C', 6).click();
  await page.getByRole('button', { name: 'Take these seats instead' }).click();
  await page.getByRole('rowheader', { name: 'C6' }).waitFor();
  await page.getByRole('button', { name: 'Release the seats' }).click();
  await page.getByText('This booking was canceled.').waitFor();
});

test('a guest changes a paid seat by keyboard and gets a new ticket', async () => {
  const page = await visit(`/shows/${await newShow()}`);
  await seat(page, 'D', 3).click();
  await page.getByRole('button', { name: 'Continue to payment' }).click();
  await giveName(page);
  await page.getByRole('button', { name: /^Pay/ }).click();
  await page.getByRole('img', { name: 'QR code of seat D3' }).waitFor();

  await page.getByRole('button', { name: 'Change seats' }).press('Enter');
  await page.getByRole('gridcell', { selected: true }).press('ArrowRight');
  await page.keyboard.press('Space');
  await page.getByText('Your seats: D4.').waitFor();
  await check(page, 'change of paid seats');
  await page.getByRole('button', { name: 'Take these seats instead' }).press('Enter');
  await page.getByRole('img', { name: 'QR code of seat D4' }).waitFor();
  assert.equal(await page.getByRole('img', { name: /QR code/ }).count(), 1);
});

test('when the time is over, the same seats are offered again', async () => {
  const page = await visit(`/shows/${await newShow()}`);
  await seat(page, 'C', 9).click();
  await page.getByRole('button', { name: 'Continue to payment' }).click();
  let reads = 0;
  await page.route(/\/v1\/reservations\/[^/]+$/, async route => {
    const response = await route.fetch();
    if (!response.ok()) return route.fulfill({ response });
    const reservation = (await response.json()) as object;
    await route.fulfill({
      response,
      json: { ...reservation, ...(reads++ ? { status: 'expired' } : { expires_in_seconds: 2 }) },
    });
  });
  await giveName(page);
  await page.getByText('The time to pay was over').waitFor();
  await page.getByRole('link', { name: 'Choose the same seats again' }).click();
  await page.waitForURL('**/shows/*?seats=C9');
});
