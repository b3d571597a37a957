import assert from 'node:assert/strict';
import { test } from 'node:test';

import { businessDay } from '../../src/ui/business-day.ts';
import { post, until } from './api.ts';
import { check } from './axe.ts';
import { giveName, seat, visit, visitAs, workAt } from './browser.ts';
import { now } from './clock.ts';
import { newCinema, newFilm, newShow, sell, untilListed } from './fixtures.ts';
import { canReadMails, mailTo } from './platform.ts';
import { skipUnless } from './skip.ts';

test('a delay reaches the foyer, which fits every screen and outlasts a lost connection', async () => {
  const [cinema, film] = [await newCinema(), await newFilm('A Very Long Title '.repeat(6))];
  const start = now() + 20 * 60_000;
  const show = await newShow({ cinema, film, start: new Date(start).toISOString() });
  const staff = await visitAs('employee', '/staff');
  await workAt(staff, cinema, businessDay(cinema.time_zone, start));
  await staff.getByRole('button', { name: /^Delay A Very/ }).click();
  await staff.getByLabel('Minutes after').fill('25');
  await check(staff, 'delay');
  await staff.keyboard.press('Enter');
  await staff.getByText('25 min late').waitFor();
  await untilListed(cinema, ({ delay_min }) => delay_min === 25);

  const screen = await visit((await staff.getByRole('link', { name: 'foyer' }).getAttribute('href'))!);
  const clock = new Intl.DateTimeFormat('en-GB', { timeStyle: 'short', timeZone: cinema.time_zone });
  const time = (at: number) => clock.format(at).replace(/^0/, '0?');
  assert.match(
    await screen.locator('main li').innerText(),
    new RegExp(`^${time(start + 25 * 60_000)}\\s+instead of ${time(start)}.*160 free`, 's'),
  );
  await check(screen, 'foyer');
  for (const size of [
    { width: 1280, height: 720 },
    { width: 720, height: 1280 },
  ]) {
    await screen.setViewportSize(size);
    assert.deepEqual(
      await screen.locator('main').evaluate(main => ({ width: main.scrollWidth, height: main.scrollHeight })),
      size,
    );
  }

  await screen.context().setOffline(true);
  // Stands in for the timer of the next update.
  await screen.evaluate(() => dispatchEvent(new Event('online')));
  await screen.getByText('No connection').waitFor();
  assert.doesNotMatch(await screen.locator('main li').innerText(), /free/);
  await sell(show, 2);
  await screen.context().setOffline(false);
  await screen.getByText('158 free').waitFor();
  // It would otherwise lead the home page, which other tests look at.
  await post(`/v1/shows/${show}/cancel`, { reason: 'The test is over.' });
});

async function mail(address: string, subject: string): Promise<string> {
  await until(() => Promise.resolve(!!mailTo(address, subject)));
  return mailTo(address, subject)!;
}

const skip = skipUnless(canReadMails, 'confirming an address needs the mails of a platform on this machine');

test('a guest confirms the address and reserves for the counter, once the cinema allows it', { skip }, async () => {
  const cinema = await newCinema('Roxy', undefined, { time_zone: 'UTC' });
  const show = await newShow({ cinema });
  const staff = await visitAs('manager', '/staff/prices');
  await workAt(staff, cinema);
  await staff.getByLabel('Release, in minutes').fill('45');
  await staff.getByLabel('can reserve in the shop').check();
  await staff.getByRole('button', { name: 'Save', exact: true }).click();
  await untilListed(cinema, ({ terms }) => !!terms?.pay_at_counter?.online);

  const page = await visit(`/shows/${show}`);
  await seat(page, 'D', 3).click();
  await page.getByRole('button', { name: 'Continue to payment' }).click();
  const address = await giveName(page);
  await page.getByRole('button', { name: 'Reserve and pay at the counter' }).click();
  await page.getByText('Please confirm your email address first').waitFor();
  const phone = await visit(/\/account\/verify\S+/.exec(await mail(address, 'Confirm your email address'))![0]);
  await phone.locator('main').getByRole('button').click();
  await page.getByText(/Pay at the counter by .*17:15/).waitFor();
  await check(page, 'reserved for the counter');
  const code = (await page.getByRole('heading', { name: /^Reservation / }).innerText()).slice(-8);
  assert.match(await mail(address, 'Your reservation: pay at the counter'), new RegExp(`D3.*17:15.*${code}`, 's'));

  await staff.goto(`/staff/bookings?reservation=${page.url().split('/').at(-1)}`);
  await staff.getByText(/Pay at the counter by .*17:15/).waitFor();
});
