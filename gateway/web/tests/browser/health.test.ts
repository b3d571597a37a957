import assert from 'node:assert/strict';
import { test } from 'node:test';

import { check } from './axe.ts';
import { visitAs } from './browser.ts';

void test('the health page puts failures first, with their remedies', async () => {
  const page = await visitAs('admin', '/staff/health');
  await page.getByText('runs as separate services').waitFor();

  // Only `marquee serve` has checks; tests/server covers what they find.
  const checks = [
    { topic: 'database', status: 'ok', detail: 'Postgres answers.' },
    { topic: 'disk', status: 'warning', detail: 'Only 900 MiB are free.' },
    { topic: 'mail', status: 'failed', detail: '550 <b@example.org>', remedy: 'Set `mail.from`.' },
    { topic: 'payments', status: 'off', detail: 'There is no online payment.' },
  ];
  const json = { status: 'failed', checked_at: '2026-12-18T12:00:00Z', checks };
  await page.route('**/v1/health', route => route.fulfill({ json }));
  await page.reload();
  await page.getByText('550 <b@example.org>').waitFor();
  await page.getByText('What to do: Set mail.from.').waitFor();
  assert.deepEqual(await page.locator('.health h2').allTextContents(), ['Mail', 'Disk', 'Database', 'Payments']);
  await check(page, 'health');
});
