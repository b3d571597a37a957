import assert from 'node:assert/strict';
import { createHmac, randomUUID } from 'node:crypto';
import { test } from 'node:test';

import { here, post, put, until } from './api.ts';
import { check } from './axe.ts';
import { visit } from './browser.ts';
import { now } from './clock.ts';
import { newAddress } from './fixtures.ts';

/** What an authenticator app shows for this key, this many steps from now. */
function codeOf(key: string, steps: number): string {
  const values = [...key.replaceAll(' ', '')].map(letter => 'ABCDEFGHIJKLMNOPQRSTUVWXYZ234567'.indexOf(letter));
  const bits = values.map(value => value.toString(2).padStart(5, '0')).join('');
  const secret = Buffer.from(bits.match(/.{8}/g)!.map(byte => parseInt(byte, 2)));
  const step = Buffer.alloc(8);
  step.writeUInt32BE(Math.floor(now() / 30_000) + steps, 4);
  const mac = createHmac('sha1', secret).update(step).digest();
  return String((mac.readUInt32BE(mac[19]! & 15) & 0x7fff_ffff) % 1_000_000).padStart(6, '0');
}

test('an employee sets up the second factor that a company requires, signs in at the door with it, and turns it off', async () => {
  const [username, password] = [`eva-${randomUUID().slice(0, 8)}`, 'seven green lamps'];
  const { id } = await post('/v1/auth/signup', { username, password, email: newAddress('eva'), name: 'Eva Example' });
  const company = await post('/v1/companies', { name: 'Careful Cinemas', requires_second_factor: true });
  const roles = [
    { role: 'employee', region: here },
    { role: 'manager', company_id: company.id },
  ];
  // `global` accepts a role in a company only when a region has told it the platform's version.
  await until(() =>
    put(`/v1/users/${id}/roles`, roles).then(
      () => true,
      () => false,
    ),
  );
  const page = await visit('/sign-in?next=/account');
  const enter = async (label: string, text: string) => {
    await page.getByLabel(label, { exact: true }).fill(text);
    await page.keyboard.press('Enter');
  };
  const signIn = async () => {
    await page.getByLabel('Email address or username').fill(username);
    await enter('Password', password);
  };
  await signIn();
  await page.getByRole('button', { name: 'Continue without it' }).waitFor();
  await check(page, 'the note about a required second factor');
  await page.getByRole('link', { name: 'Set it up now' }).click();

  await page.getByRole('button', { name: 'Set up a second factor' }).click();
  const key = await page.locator('#second-factor code').innerText();
  await check(page, 'the set-up of a second factor');
  await enter('Code from your app', codeOf(key, 0));
  await page.getByRole('link', { name: 'Download' }).waitFor();
  const recoveryCodes = await page.locator('.recovery-codes li').allInnerTexts();
  assert.equal(recoveryCodes.length, 10);
  await page.getByRole('button', { name: 'I have saved them' }).click();
  await page.getByText('10 recovery codes are left.').waitFor();
  await page.getByRole('link', { name: 'Set it up now' }).waitFor({ state: 'detached' });
  await page.getByRole('button', { name: 'Sign out' }).first().click();
  await page.waitForURL('/');

  await page.goto('/staff/door');
  await page.getByRole('main').getByRole('link', { name: 'Sign in' }).click();
  await signIn();
  await enter('Code from your app', '12345');
  await page.getByText('This code is wrong').waitFor();
  await enter('Code from your app', codeOf(key, 1));
  await page.waitForURL('/staff/door');

  await page.goto('/staff');
  await page.getByRole('link', { name: 'Account' }).click();
  await page.getByRole('button', { name: 'Turn off' }).click();
  await page.getByText('until you set up a new one').waitFor();
  await page.getByRole('button', { name: 'Use a recovery code' }).click();
  await enter('Recovery code', recoveryCodes[0]!);
  await page.getByRole('button', { name: 'Set up a second factor' }).waitFor();
  await page.getByRole('link', { name: 'Set it up now' }).waitFor();
});
