import assert from 'node:assert/strict';
import { test } from 'node:test';

import { post, until } from './api.ts';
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

// axe cannot see what a canvas shows.
test('free, chosen and taken seats are painted differently', async () => {
  const show = await newShow();
  await post(`/v1/shows/${show}/reservations`, { seats: [{ seat: 'C3', category: 'adult' }], guest: true });
  const page = await visit(`/shows/${show}?seats=C5`);
  const meanColour = (number: number) =>
    seat(page, 'C', number).evaluate(cell => {
      const canvas = document.querySelector<HTMLCanvasElement>('.seat-stage canvas')!;
      const [{ x, y, width, height }, origin] = [cell.getBoundingClientRect(), canvas.getBoundingClientRect()];
      const { data } = canvas.getContext('2d')!.getImageData(x - origin.x, y - origin.y, width, height);
      const channels = [0, 1, 2].map(channel => data.filter((_, i) => i % 4 === channel));
      return channels.map(values => values.reduce((sum, value) => sum + value, 0) / values.length);
    });
  const differ = (a: number[], b: number[]) => a.some((value, i) => Math.abs(value - b[i]!) > 25);
  await until(async () => {
    const [taken, chosen, free, alsoFree] = await Promise.all([
      meanColour(3),
      meanColour(5),
      meanColour(7),
      meanColour(9),
    ]);
    return differ(taken, free) && differ(chosen, free) && differ(taken, chosen) && !differ(free, alsoFree);
  });
});
