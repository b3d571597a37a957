import { test } from 'node:test';

import { post, put } from './api.ts';
import { visit } from './browser.ts';
import { shiftClock } from './clock.ts';
import { cinemaWithFood, key, shows, tile, TILL } from './till.ts';

test('an idle till locks, also across a reload, and keeps its basket', async () => {
  const path = `/v1/cinemas/${(await cinemaWithFood()).cinema.id}`;
  await put(`${path}/till`, { cash: 'on', lock_after_min: 30 });
  await put(`${path}/pin`, { pin: '2580' });
  const { code } = await post<{ code: string }>(`${path}/devices`, { name: 'Till 1', job: 'till' });
  const page = await visit('/staff/enrol', TILL);
  await page.getByLabel('Code').fill(code);
  await page.keyboard.press('Enter');
  const unlock = async () => {
    await page.locator('.lock-names button').click();
    await page.getByLabel('PIN').fill('2580');
    await key(page, 'OK').click();
    await tile(page, 'Popcorn').waitFor();
  };
  const minutes = 60_000;
  await unlock();
  for (const item of ['Popcorn', 'Cola']) {
    await page.evaluate(shiftClock, 20 * minutes);
    await tile(page, item).click();
  }
  await page.evaluate(shiftClock, 30 * minutes);
  await unlock();
  // The shifts so far end with the page.
  await page.addInitScript(shiftClock, 100 * minutes);
  await page.reload();
  await unlock();
  await shows(page.getByRole('region', { name: 'Basket' }), /Popcorn.*Cola.*7,70/);
});
