import assert from 'node:assert/strict';
import { text } from 'node:stream/consumers';
import { test } from 'node:test';

import { visitAs, workAt } from './browser.ts';
import { newCinema, newShow } from './fixtures.ts';

test('a shift is opened and closed at the counter, and its difference is in the file for the accountant', async () => {
  const cinema = await newCinema();
  const show = await newShow({ cinema });
  const page = await visitAs('manager', '/staff/reports');
  await workAt(page, cinema);
  const report = page.getByLabel('Report', { exact: true });
  await report.selectOption('shifts');
  await page.getByLabel('Cash at the counter').selectOption('shifts');
  await page.getByRole('button', { name: 'Save' }).click();
  await page.getByRole('button', { name: 'Save' }).waitFor({ state: 'detached' });

  await page.goto(`/staff/counter/${show}`);
  const dialog = page.getByRole('dialog');
  for (const [name, amount] of [
    ['Open shift', '100'],
    ['Close shift', '99.50'],
  ] as const) {
    await page.getByRole('button', { name }).click();
    await dialog.getByRole('textbox').fill(amount);
    await dialog.getByRole('button', { name }).click();
  }
  await dialog.getByRole('row', { name: /Difference.*0[.,]50/ }).waitFor();

  await page.goto('/staff/reports');
  await report.selectOption('shifts');
  const download = page.waitForEvent('download');
  await page.getByRole('button', { name: 'CSV with decimal comma' }).click();
  assert.match(await text(await (await download).createReadStream()), /;100,00;99,50;-0,50;0,00;EUR\r\n$/);
});
