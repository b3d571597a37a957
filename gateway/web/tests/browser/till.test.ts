import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Page } from 'playwright-core';

import type { Basket, Cinema, GiftCode, Show } from '../../src/api/types.ts';
import { get, list, post, put, until } from './api.ts';
import { check } from './axe.ts';
import { seat } from './browser.ts';
import { newShow, sell, untilListed } from './fixtures.ts';
import { longTest } from './long.ts';
import {
  assertFits,
  cinemaWithFood,
  codeOn,
  inMinutes,
  key,
  openTill,
  printed,
  PRINTER_SCALE,
  scan,
  shows,
  tile,
} from './till.ts';

const totals = async ({ id }: Cinema) =>
  (await list<Basket>(`/v1/cinemas/${id}/baskets`)).map(({ total }) => total.amount);
const untilSold = (show: string, count: number) =>
  until(async () => (await get<Show>(`/v1/shows/${show}`)).availability.sold === count);
const basket = (page: Page) => page.getByRole('region', { name: 'Basket' });
const dialog = (page: Page) => page.getByRole('dialog').last();

/** Types into the field that has the focus when a dialog opens. */
async function enter(page: Page, title: string, text: string): Promise<void> {
  const form = page.getByRole('dialog', { name: title });
  await form.locator('input:focus').fill(text);
  await form.locator('[type=submit]:enabled').waitFor();
  await page.keyboard.press('Enter');
}

test('two adults for the next show and a popcorn are sold for cash and printed in four touches, without scrolling', async () => {
  const { cinema, show } = await cinemaWithFood();
  await newShow({ cinema, start: inMinutes(120) });
  const page = await openTill(cinema, { deviceScaleFactor: PRINTER_SCALE });
  for (const touched of [
    tile(page, 'Adult'),
    tile(page, 'Adult'),
    tile(page, 'Popcorn'),
    key(page, /^40,00.€ in cash/),
  ]) {
    await touched.waitFor();
    await assertFits(page);
    await touched.tap();
  }
  await shows(basket(page), /Change to give 10,50/);
  await assertFits(page);
  assert.equal((await printed(page, 'ticket')).length, 2);
  assert.match(
    (await printed(page, 'receipt')).join(),
    /2 × Adult.*25,00.*1 × Popcorn.*4,50.*Total29,50.*Cash40,00.*Change10,50/,
  );
  assert.deepEqual(await totals(cinema), [2950]);
  await untilSold(show, 2);

  await key(page, 'Settings').click();
  await page.getByLabel('Roll of 58 mm').click();
  await key(page, 'Close').click();
  await key(page, 'Print tickets').click();
  await page.locator('.printed[data-paper="58"]').waitFor({ state: 'attached' });
  const ticket = await codeOn(page, 'ticket');
  await scan(page, ticket);
  await shows(dialog(page), /Booking.*Paid 25,00/);
  // Fails unless the door admits it.
  await post(`/v1/shows/${show}/check-ins`, { ticket, nonce: 'printed-ticket' });
  await page.keyboard.press('Escape');
  const group = { ticket: await codeOn(page, 'group'), all: true, nonce: 'printed-group' };
  await post(`/v1/cinemas/${cinema.id}/check-ins`, group);
  await key(page, 'Sales').click();
  await key(page, /^Sale 1/).click();
  await shows(dialog(page), /Already admitted.*Already admitted/);
});

test('a lost response, a reload, a lost request and a double tap never sell twice, and the till says what happened', async () => {
  const { cinema, show } = await cinemaWithFood();
  const page = await openTill(cinema);
  const sale = /\/baskets\/bsk_\w+$/;
  await page.route(sale, route => route.fetch().then(() => route.abort()));
  await tile(page, 'Adult').click();
  await key(page, /^20,00.€ in cash/).click();
  await untilSold(show, 1);
  await page.reload();
  await shows(basket(page), 'No answer yet');
  await page.unrouteAll({ behavior: 'ignoreErrors' });
  await shows(basket(page), /Sale 1.*Change to give 7,50/);
  assert.equal((await printed(page, 'ticket')).length, 1);

  await page.route(sale, route => route.abort());
  await tile(page, 'Child').click();
  await key(page, /^10,00.€ in cash/).click();
  await key(page, 'Stop it, unless it is sold').click();
  await shows(basket(page), /1 × Child.*Not sold/);
  await page.unrouteAll();
  assert.deepEqual(await totals(cinema), [1250]);
  await check(page, 'the till after a sale that failed');

  await key(page, /^10,00.€ in cash/).dblclick();
  await shows(basket(page), /Sale 2.*Change to give 2,00/);
  assert.deepEqual(await totals(cinema), [800, 1250]);
  await check(page, 'the till after a sale');
});

test('a shift with two shows in one basket, four means of payment, a refund by line and cash to the safe', async () => {
  const { cinema, show } = await cinemaWithFood();
  const later = await newShow({ cinema, start: inMinutes(120) });
  const card = await post<GiftCode>(`/v1/cinemas/${cinema.id}/gift-cards`, { amount: 500, paid_with: 'cash' });
  const voucher = await post<GiftCode>(`/v1/cinemas/${cinema.id}/vouchers`, {
    discount: { type: 'amount_off', value: 100 },
    uses: 5,
  });
  await put(`/v1/cinemas/${cinema.id}/till`, { cash: 'shifts' });
  const page = await openTill(cinema);
  await key(page, 'Open shift').click();
  await enter(page, 'Open shift', '100');
  await dialog(page).waitFor({ state: 'detached' });

  // Two adults, a child in the later show, two popcorns: 42.00.
  await page.keyboard.type('11');
  await page.keyboard.press('ArrowDown');
  await page.keyboard.type('233c');
  await shows(dialog(page), /To pay 42,00/);
  await scan(page, voucher.code!);
  await shows(dialog(page), /To pay 39,00/);
  assert.equal(await page.getByLabel('Received').inputValue(), '');
  await check(page, 'the dialog for cash');
  await page.keyboard.press('Escape');
  await scan(page, card.code!);
  await shows(basket(page), /To pay 34,00/);
  await page.keyboard.press('t');
  await enter(page, 'Card terminal', '20');
  await shows(basket(page), /To pay 14,00/);
  await page.keyboard.press('c');
  await enter(page, 'Cash', '20');
  await shows(basket(page), /Change to give 6,00/);
  const [receipt] = await printed(page, 'receipt');
  for (const payment of [/Gift card5,00/, /Card terminal20,00/, /Cash20,00/]) assert.match(receipt!, payment);
  await untilSold(later, 1);

  // The second click must not hit the backdrop of the dialog that the first has opened.
  await key(page, 'Sales').dblclick();
  await key(page, /^Sale 1/).click();
  await page.getByRole('checkbox', { name: /Popcorn/ }).click();
  await page.getByRole('checkbox', { name: /Adult/ }).first().click();
  await check(page, 'a sale with lines to refund');
  await key(page, 'Refund these').click();
  await key(page, 'Refund now').dblclick();
  await shows(dialog(page), /Hand out in cash 4,50/);
  await shows(dialog(page), /Refund on the terminal 11,50/);
  assert.equal((await printed(page, 'credit-note')).length, 2);
  await untilSold(show, 1);
  await page.keyboard.press('Escape');

  await key(page, 'Shift').click();
  await key(page, 'Take cash out').click();
  await enter(page, 'Take cash out', '500');
  await shows(dialog(page), /the drawer has less than 500,00/);
  await key(page, 'Cancel').click();
  await page.getByRole('dialog', { name: 'Take cash out' }).getByLabel('Amount').focus();
  await enter(page, 'Take cash out', '50');
  await key(page, 'Close shift').click();
  await enter(page, 'Close shift', '59');
  await key(page, 'Print closing').click();
  assert.match(
    (await printed(page, 'closing')).join(),
    /Taken out-50,00.*Expected59,50.*Difference-0,50.*Card terminal.*Expected8,50/,
  );
});

test('seats from the map are reserved for a caller, who pays them by card together with a new gift card', async () => {
  const { cinema } = await cinemaWithFood();
  const page = await openTill(cinema, { deviceScaleFactor: PRINTER_SCALE });
  await page.keyboard.type('12m');
  await page.locator('.map > :not(.unknown) canvas').first().waitFor();
  await seat(page, 'A', 3).and(page.getByLabel(/12,50/)).press('Enter');
  await assertFits(page);
  await key(page, 'Use these seats').click();
  await key(page, 'Reserve').click();
  await enter(page, 'Reserve, and pay later', 'Zoë Caller');
  await shows(dialog(page), /A3, A4.*To be paid by/);
  // Without a field, Enter must not close a dialog.
  await page.locator('.dialog:focus').waitFor();
  await page.keyboard.press('Escape');

  const search = { q: 'zoe', cinema_id: cinema.id };
  await until(async () => (await post<{ items: unknown[] }>('/v1/reservations/search', search)).items.length > 0);
  await key(page, 'About this show').click();
  await shows(dialog(page), 'Zoë Caller');
  await page.keyboard.press('Escape');
  await key(page, 'Find').click();
  await enter(page, 'Find', 'zoe');
  await key(page, 'Add to the basket').click();
  await tile(page, 'New gift card').click();
  for (const name of ['2', '5', 'Add to the basket']) await key(page, name).click();
  await key(page, 'Card').click();
  await shows(dialog(page), /To pay 45,50/);
  await key(page, 'The terminal has approved').click();
  assert.match((await printed(page, 'ticket')).join(), /Seat A3.*Seat A4/);
  const [card, receipt] = [await codeOn(page, 'gift-card'), await codeOn(page, 'receipt')];
  await scan(page, card);
  await shows(dialog(page), /Gift card, 25,00.€ left/);
  await scan(page, receipt);
  await shows(dialog(page), /Sale 1.*Card terminal 45,50/);
});

longTest('a charge on the terminal stays in a basket whose item was sold out meanwhile', async () => {
  const { cinema } = await cinemaWithFood();
  const page = await openTill(cinema);
  await tile(page, 'Cola').click();
  await key(page, 'Card').click();
  await put(`/v1/cinemas/${cinema.id}/menu/cola`, { sold_out: true });
  await key(page, 'The terminal has approved').click();
  await shows(basket(page), /Not sold. Cola: This is sold out. The card is charged/);
  await shows(tile(page, 'Cola'), 'Sold out');
  await key(page, 'Remove Cola').click();
  await tile(page, 'Popcorn').click();
  await key(page, /^1,30.€ in cash/).click();
  assert.match((await printed(page, 'receipt')).join(), /Card terminal3,20/);
  await key(page, 'Mark sold out').click();
  await page.getByRole('checkbox', { name: 'Cola' }).click();
  await shows(tile(page, 'Cola'), '3,20');
});

longTest('a refund whose response is lost opens again after a reload, and is made once', async () => {
  const { cinema } = await cinemaWithFood();
  const page = await openTill(cinema);
  await page.keyboard.type('333c');
  await enter(page, 'Cash', '10');
  // A second Enter confirms no charge.
  await page.keyboard.press('Enter');
  await shows(dialog(page), /Card terminal.*To pay 3,50/);
  await key(page, 'The terminal has approved').click();
  await printed(page, 'receipt');
  await key(page, 'Sales').click();
  await key(page, /^Sale 1/).click();
  await page.getByRole('checkbox').click();
  await key(page, 'Refund these').click();
  await page.route(/\/refunds$/, route => route.fetch().then(() => route.abort()));
  await Promise.all([page.waitForEvent('requestfailed'), key(page, 'Refund now').click()]);
  await page.reload();
  await page.unrouteAll({ behavior: 'ignoreErrors' });
  await key(page, 'Try again').click();
  assert.match((await printed(page, 'credit-note')).join(), /Total-4,50/);
  await key(page, 'Back').click();
  await shows(dialog(page), /2 × Popcorn.*9,00/);
});

longTest('the back office leads to the till, which takes a seat off sale and pays out a canceled show', async () => {
  const { cinema, show } = await cinemaWithFood();
  const { reference } = await sell(show, 1);
  const page = await openTill((await cinemaWithFood()).cinema);
  await page.goto(`/staff/till?show=${show}`);
  await key(page, 'Seats').click();
  await page.locator('.map > :not(.unknown) canvas').first().waitFor();
  await seat(page, 'A', 1).press('Enter');
  await page.getByText('Take these seats off sale').click();
  await page.getByLabel('Reason').fill('Broken');
  await key(page, 'Take off sale').click();
  await untilListed(cinema, ({ availability }) => availability.blocked === 1);

  await post(`/v1/shows/${show}/cancel`, { reason: 'The projector is broken.' });
  const isOwed = async () =>
    (await list<{ reference?: string }>('/v1/owed-money')).some(owed => owed.reference === reference);
  await until(isOwed);
  await scan(page, reference);
  await key(page, 'Pay out').click();
  await key(page, 'Paid out').click();
  await until(async () => !(await isOwed()));
});
