import assert from 'node:assert/strict';
import { test } from 'node:test';

import type { show as english } from '../../src/text/en/show.ts';
import { check } from './axe.ts';
import { visit } from './browser.ts';
import { newAddress, newCinema, newShow } from './fixtures.ts';

for (const locale of process.env.TEST_LONG ? ['de-AT', 'fr-FR', 'ja-JP', 'pl-PL', 'zh-CN'] : ['pl-PL']) {
  void test(`a phone that is set to ${locale} buys in that language`, async () => {
    const language = locale.slice(0, 2);
    const { show } = (await import(`../../src/text/${language}/show.ts`)) as { show: typeof english };
    const cinema = await newCinema('Roxy', undefined, { country: 'DE' });
    const page = await visit(`/shows/${await newShow({ cinema })}`, { locale, viewport: { width: 390, height: 844 } });
    assert.equal(await page.locator('html').getAttribute('lang'), language);
    await page.getByRole('gridcell', { selected: true }).first().waitFor();
    await page.getByRole('button', { name: show.reserve }).click();
    await page.locator('[autocomplete=name]').fill('Ann Example');
    await page.locator('[autocomplete=email]').fill(newAddress('ann'));
    await page.keyboard.press('Enter');
    await page.waitForURL(/reservations/);
    const pay = page.getByRole('button', { name: /25,00\s€/ });
    await pay.waitFor();
    await check(page, `the checkout in ${locale}`);
    await pay.click();
    await page
      .getByRole('img', { name: /QR|二维码/ })
      .first()
      .waitFor();
  });
}

void test('a chosen language stays, also when its cookie has expired', async () => {
  const page = await visit('/sign-in');
  await page.getByRole('button', { name: 'Français' }).click();
  await page.getByLabel('Mot de passe').waitFor();
  await page.context().clearCookies();
  await page.goto('/sign-in', { waitUntil: 'commit' });
  await page.getByLabel('Mot de passe').waitFor();
  await page.goto('/staff');
  assert.equal(await page.locator('html').getAttribute('lang'), 'en');
});
