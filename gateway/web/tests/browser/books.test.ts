import assert from 'node:assert/strict';
import { text } from 'node:stream/consumers';
import { test } from 'node:test';

import { list, post, until } from './api.ts';
import { visitAs, workAt } from './browser.ts';
import { newCinema, newShow, sell } from './fixtures.ts';
import { holdPrints, printed } from './till.ts';

test('a shift pays out the cash of a canceled show, and its difference is in the file for the accountant', async () => {
  const cinema = await newCinema();
  const show = await newShow({ cinema });
  const { reference } = await sell(show, 1);
  await post(`/v1/shows/${show}/cancel`, { reason: 'The projector is broken.' });
  const page = await visitAs('manager', '/staff/settings');
  await workAt(page, cinema);
  const report = page.getByLabel('Report', { exact: true });
  await page.getByLabel('Cash at the counter').selectOption('shifts');
  await page.getByRole('button', { name: 'Save the till' }).click();
  await page.getByText('Saved.', { exact: true }).waitFor();

  await until(async () =>
    (await list<{ reference?: string }>('/v1/owed-money')).some(owed => owed.reference === reference),
  );
  await page.goto('/staff/bookings');
  const dialog = page.getByRole('dialog');
  const count = async (name: string, amount: string) => {
    await page.getByRole('button', { name }).click();
    await dialog.locator('input:focus').fill(amount);
    await dialog.getByRole('button', { name }).click();
  };
  await count('Open shift', '100');
  await dialog.waitFor({ state: 'detached' });
  await page.getByRole('link', { name: reference }).click();
  await page.getByRole('button', { name: 'Pay out' }).click();
  await dialog.getByRole('button', { name: 'Paid out' }).click();
  await page.getByRole('button', { name: 'Not paid out' }).waitFor();
  await page.goto('/staff');
  await count('Close shift', '87');
  await dialog.getByRole('row', { name: /Difference.*0[.,]50/ }).waitFor();

  await page.goto('/staff/reports');
  await report.selectOption('shifts');
  await page.evaluate(holdPrints);
  await page.getByRole('button', { name: 'Print closing' }).click();
  assert.match((await printed(page, 'closing')).join(), /Owed cash paid out-12,50.*Expected87,50/);
  const download = page.waitForEvent('download');
  await page.getByRole('button', { name: 'CSV with decimal comma' }).click();
  assert.match(
    await text(await (await download).createReadStream()),
    /;100,00;87,50;87,00;-0,50;0,00;EUR;0,00;0;[^;]+;0,00;0,00;12,50(;0,00){5};;;0,00;0,00;0\r\n$/,
  );
});
