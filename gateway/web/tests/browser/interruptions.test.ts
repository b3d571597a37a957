// What happens to customers and staff in the middle of things: going back, reloading, lost connections, wrong clocks.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Page } from 'playwright-core';

import { get, until } from './api.ts';
import { giveName, seat, visit, visitAs } from './browser.ts';
import { shiftClock } from './clock.ts';
import { newCinema, newShow, sell } from './fixtures.ts';
import { isLong, longTest } from './long.ts';

const tickets = (page: Page) => page.getByRole('img', { name: /QR code/ });
const payButton = (page: Page) => page.getByRole('button', { name: /^Pay/ });

/** A visitor whose clock is wrong by this many days. */
async function visitWithClock(days: number, path: string): Promise<Page> {
  const page = await visit('about:blank');
  await page.addInitScript(shiftClock, days * 86_400_000);
  await page.goto(path);
  return page;
}

/** A new guest who holds this seat and has not paid. */
async function hold(page: Page, row: string, number: number): Promise<void> {
  await seat(page, row, number).click();
  await page.getByRole('button', { name: 'Continue to payment' }).click();
  await giveName(page);
  await page.getByText('Your seats are held for').waitFor();
}

test('a choice survives a reload, a hold a reload and the back button', async () => {
  const page = await visit(`/shows/${await newShow()}`);
  await seat(page, 'D', 3).click();
  await page.reload();
  await page.getByRole('button', { name: 'Remove seat D3' }).waitFor();
  await page.getByRole('button', { name: 'Continue to payment' }).click();
  await giveName(page);
  await page.getByText('Your seats are held for').waitFor();
  await page.reload();
  await page.getByText('Your seats are held for').waitFor();

  await page.goBack();
  await page.getByText('D3 is held for you.').waitFor();
  await page.getByRole('link', { name: 'Continue to payment' }).click();
  await payButton(page).click();
  await tickets(page).waitFor();
});

longTest('a reservation in two tabs is paid once', async () => {
  const page = await visit(`/shows/${await newShow()}`);
  await hold(page, 'D', 5);
  const other = await page.context().newPage();
  await other.goto(page.url());
  await payButton(other).waitFor();
  await payButton(page).click();
  await tickets(page).waitFor();
  await payButton(other).click();
  await tickets(other).waitFor();
});

test('a payment whose response is lost is not repeated, also after a reload', async () => {
  const page = await visit(`/shows/${await newShow()}`);
  await hold(page, 'D', 7);
  const keys = new Set<string | undefined>();
  await page.route('**/payments', async route => {
    if (route.request().method() !== 'POST') return route.continue();
    keys.add(route.request().headers()['idempotency-key']);
    await until(async () => (await route.fetch()).ok());
    await page.context().setOffline(true);
    await route.abort();
  });
  await payButton(page).click();
  await page.getByRole('alert').waitFor();
  await page.context().setOffline(false);
  await page.reload();
  await tickets(page).waitFor();
  assert.equal(keys.size, 1);
});

test('while the bank has not answered, the page asks not to pay again', async () => {
  const page = await visit(`/shows/${await newShow()}`);
  await hold(page, 'D', 8);
  // This payment stays pending, however slow the browser is.
  await page.route('**/payments', route => {
    const body = route.request().postDataJSON() as object | null;
    return route.continue(body ? { postData: { ...body, token: 'tok_abandoned' } } : {});
  });
  await payButton(page).click();
  await page.getByText('Please do not pay again.').waitFor();
  await page.reload();
  await page.getByText('Please do not pay again.').waitFor();
  assert.equal(await payButton(page).count(), 0);
});

longTest('when the bank answers late, the tickets appear without a reload', async () => {
  const page = await visit(`/shows/${await newShow()}`);
  await hold(page, 'D', 8);
  await page.getByLabel('Card whose bank answers late').check();
  await payButton(page).click();
  await tickets(page).waitFor();
});

longTest('a customer leaves the bank’s page, continues, rejects the payment and pays again', async () => {
  const page = await visit(`/shows/${await newShow()}`);
  await hold(page, 'D', 6);
  await page.getByLabel('Card with 3-D Secure').check();
  await payButton(page).click();
  await page.getByRole('heading', { name: 'Test bank' }).waitFor();
  await page.goBack();
  await page.getByRole('link', { name: 'Continue the payment' }).click();
  await page.getByRole('button', { name: 'Reject' }).click();
  await page.getByText('The last payment was not completed').waitFor();
  await page.getByLabel('Card with 3-D Secure').check();
  await payButton(page).click();
  await page.getByRole('button', { name: 'Confirm' }).click();
  await tickets(page).waitFor();
});

test('with Stripe, the customer is told to wait at its rate limit, and pays on its page', async () => {
  const page = await visit(`/shows/${await newShow()}`);
  // The test provider also has a hosted page.
  await page.route('**/payment-options', route => route.fulfill({ json: { provider: 'stripe' } }));
  await hold(page, 'D', 4);
  await page.getByText('You pay on a page of Stripe').waitFor();
  const attempts: { key: string | undefined; email: string | undefined }[] = [];
  const notice = page.getByText('Many people are paying');
  await page.route('**/payments', async route => {
    const request = route.request();
    if (request.method() !== 'POST') return route.continue();
    const { customer_email: email } = request.postDataJSON() as { customer_email?: string };
    attempts.push({ key: request.headers()['idempotency-key'], email });
    if (attempts.length === 1) {
      return route.fulfill({ status: 201, json: { status: 'failed', reason: 'provider_busy' } });
    }
    await notice.waitFor();
    // As a region with the previous release would.
    const refusal = { code: 'validation-failed', errors: [{ field: 'customer_email' }] };
    return email ? route.fulfill({ status: 422, json: refusal }) : route.continue();
  });
  // On a busy machine, the page would give up asking for the address.
  await page.evaluate(() => {
    AbortSignal.timeout = () => new AbortController().signal;
  });
  await payButton(page).click();
  await page.getByRole('button', { name: 'Confirm' }).waitFor();
  assert.match(attempts[0]!.email!, /@/);
  assert.notEqual(attempts[0]!.key, attempts[1]!.key);
  await page.getByRole('button', { name: 'Confirm' }).click();
  await tickets(page).waitFor();
});

for (const days of isLong ? [-4, 4] : [4]) {
  test(`a clock that is wrong by ${days} days does no harm`, async () => {
    // One of the devices believes that the show is over.
    const page = await visitWithClock(days, `/shows/${await newShow()}`);
    await hold(page, 'D', days > 0 ? 9 : 10);
    assert.match((await page.getByRole('timer').textContent())!, /^[5-9]:|^\d\d:/);
    await payButton(page).click();
    await tickets(page).waitFor();
    await page.getByRole('button', { name: 'Cancel tickets' }).waitFor();
  });
}

test('the days of a programme are those of the cinema, whatever the device’s clock says', async () => {
  const cinema = await newCinema();
  await newShow({ cinema });
  const usual = await visit(`/cinemas/${cinema.id}`);
  const days = (page: Page) => page.getByRole('navigation', { name: 'Day' });
  for (const wrongBy of [-4, 4]) {
    const page = await visitWithClock(wrongBy, `/cinemas/${cinema.id}`);
    // The days change at midnight, which may be between two page loads.
    await until(async () => {
      const same = days(page).filter({ hasText: (await days(usual).textContent())! });
      try {
        await same.waitFor({ timeout: 15_000 });
        return true;
      } catch {
        await Promise.all([usual.reload(), page.reload()]);
        return false;
      }
    });
  }
});

test('without a camera, codes are typed; a ticket of another show is refused', async () => {
  const [show, other] = [await newShow(), await newShow()];
  const { tickets } = await sell(other, 1);
  await sell(show, 1);
  const page = await visitAs('employee', '/staff/door');
  await page.goto(`/staff/door?show=${show}`);
  await page.getByRole('button', { name: 'Start the camera' }).click();
  await page.getByText('The camera cannot be used.').waitFor();
  const { token } = await get<{ token: string }>(`/v1/tickets/${tickets[0]!.id}`);
  await page.getByLabel('Code of the booking').fill(token);
  await page.keyboard.press('Enter');
  await page.getByRole('alert').getByText('Another show').waitFor();

  // The next visitor has only just bought a ticket.
  const { reference } = await sell(show, 1);
  await page.getByLabel('Code of the booking').fill(reference);
  await page.keyboard.press('Enter');
  await page.getByRole('button', { name: /^Admit seat/ }).waitFor();
  await page.locator('.verdict.none').waitFor();
});
