import assert from 'node:assert/strict';
import { test } from 'node:test';

import { giveName, seat, visit } from './browser.ts';
import { newShow } from './fixtures.ts';

test('two buyers and one seat: the second sees a message and a similar seat', async () => {
  const show = await newShow();
  const [first, second] = await Promise.all([visit(`/shows/${show}`), visit(`/shows/${show}`)]);
  await seat(first, 'D', 5).click();
  await seat(second, 'D', 5).click();
  await seat(second, 'D', 6).click();
  await first.getByRole('button', { name: 'Continue to payment' }).click();
  await giveName(first);
  await first.getByText('Your seats are held for').waitFor();

  await second.getByText('Seat D5 has just been taken by somebody else.').waitFor();
  await second.getByRole('button', { name: 'Take D7 instead' }).click();
  await second.getByRole('button', { name: 'Remove seat D7' }).waitFor();
  assert.equal(await second.getByRole('button', { name: 'Remove seat D6' }).count(), 1);
  await seat(second, 'D', 5).and(second.locator('[aria-disabled=true]')).waitFor({ state: 'attached' });
});

test('on a phone the first touch zooms in, the second chooses', async () => {
  const page = await visit(`/shows/${await newShow()}`, {
    viewport: { width: 390, height: 844 },
    hasTouch: true,
    isMobile: true,
  });
  const cell = seat(page, 'C', 8);
  await cell.waitFor({ state: 'attached' });
  const width = async () => (await cell.boundingBox())!.width;
  assert.ok((await width()) < 24);
  await cell.tap();
  await page.waitForFunction(element => element!.getBoundingClientRect().width > 30, await cell.elementHandle());
  await cell.tap();
  await page.getByRole('button', { name: 'Remove seat C8' }).waitFor();
});
