import assert from 'node:assert/strict';
import { randomUUID } from 'node:crypto';
import { test } from 'node:test';
import type { Page } from 'playwright-core';

import { here, list, post, put, until } from './api.ts';
import { check } from './axe.ts';
import { visit, visitAs } from './browser.ts';
import { newAddress, newCinema, newShow, unique } from './fixtures.ts';
import { longTest } from './long.ts';
import { accountOf, canReadMails } from './platform.ts';
import { skipUnless } from './skip.ts';
import { invitationLink } from './team.ts';

const skip = skipUnless(canReadMails, 'invitations need the mails of a platform on this machine');
const password = 'seven green lamps';
const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });
const inDialog = (page: Page, name: string) => page.getByRole('dialog').getByRole('button', { name, exact: true });
const field = (page: Page, label: string) => page.getByLabel(label, { exact: true });
const row = (page: Page, text: string) => page.getByRole('row').filter({ hasText: text });

async function newPerson(name: string, roles: object[] = []) {
  const [username, email] = [`${name.toLowerCase()}-${randomUUID().slice(0, 8)}`, newAddress(name.toLowerCase())];
  const { id } = await post('/v1/auth/signup', { username, password, email, name });
  if (roles.length) await put(`/v1/users/${id}/roles`, roles);
  return { id, username, email };
}

async function signIn(page: Page, { username }: { username: string }): Promise<Page> {
  await page.getByLabel('Email address or username').fill(username);
  await field(page, 'Password').fill(password);
  await page.keyboard.press('Enter');
  return page;
}

void test('an owner invites somebody who has an account, who joins, reads the log and leaves', { skip }, async () => {
  const company = unique('Chain');
  const { id: company_id } = await post('/v1/companies', { name: company });
  const cinema = await newCinema('Apollo', here, { company_id });
  const [olga, mia] = [await newPerson('Olga', [{ role: 'owner', company_id }]), await newPerson('Mia')];
  await post(`/v1/shows/${await newShow({ cinema })}/cancel`, { reason: 'The projector is broken.' });

  const owner = await signIn(await visit('/sign-in?next=/staff/team'), olga);
  await button(owner, 'Invite a colleague').click();
  await field(owner, 'Email address').fill(olga.email);
  await field(owner, 'Role').selectOption('Manager');
  await field(owner, 'Where').selectOption(cinema.name);
  await button(owner, 'Send invitation').click();
  await owner.getByText('A member of the team has this address.').waitFor();
  await owner.locator('[name=email]:focus').fill(mia.email);
  await owner.keyboard.press('Enter');
  await row(owner, mia.email).getByText(`Manager (${cinema.name})`).waitFor();
  await check(owner, 'team');

  const member = await visit(await invitationLink(mia.email));
  await member.getByRole('heading', { name: `Join ${company}` }).waitFor();
  await check(member, 'invitation');
  await button(member, 'I have an account').click();
  await signIn(member, mia);
  await button(member, 'Join the team').click();
  await member.waitForURL('/staff');
  await until(async () => (await list(`/v1/audit?cinema_id=${cinema.id}&action=show.cancel`)).length > 0);
  await member.goto('/staff/audit');
  await row(member, 'The projector is broken.')
    .getByText(/ canceled “Night Train \w+” \(.+, Hall \w+\)\.$/)
    .waitFor();
  assert.equal(await row(member, 'invited').count(), 0, 'the team is the owner’s business');
  await check(member, 'audit log');

  // Somebody else changes her roles while the owner's dialog is open.
  await owner.reload();
  await button(owner, 'Roles: Mia').click();
  await put(`/v1/companies/${company_id}/team/${mia.id}`, { roles: [{ role: 'employee' }] });
  await inDialog(owner, 'Save').click();
  await button(owner, 'Load their version').click();
  await until(async () => (await field(owner, 'Role').inputValue()) === 'employee');

  await member.goto('/account');
  await button(member, `Leave: ${company}`).click();
  await button(member, 'Leave the team').click();
  await member.getByRole('heading', { name: 'Teams' }).waitFor({ state: 'detached' });
  await owner.goto('/staff/audit');
  await row(owner, 'Mia left the team.').waitFor();
});

void test('removing an owner asks for the password, and ends the ticked devices that they added', async () => {
  const { id: company_id } = await post('/v1/companies', { name: unique('Chain') });
  const cinema = await newCinema('Apollo', here, { company_id });
  const roles = [{ role: 'owner', company_id }];
  const [olga, max] = [await newPerson('Olga', roles), await newPerson('Max', roles)];
  const devices = `/v1/cinemas/${cinema.id}/devices`;
  await post(devices, { name: 'Main door', job: 'door' });
  const leaver = await signIn(await visit('/sign-in?next=/staff/devices'), max);
  for (const name of ['Foyer', 'Own phone']) {
    await button(leaver, 'Add a device').click();
    await field(leaver, 'Name').fill(name);
    await button(leaver, 'Create code').click();
    await button(leaver, 'Done').click();
    await row(leaver, name).getByText('Added by Max').waitFor();
  }

  const owner = await signIn(await visit('/sign-in?next=/staff/team'), olga);
  // As for a session of more than five minutes.
  await owner.route(`**/team/${max.id}`, route =>
    route.request().postData()?.includes(password)
      ? route.continue()
      : route.fulfill({ status: 403, contentType: 'application/problem+json', json: { code: 'password-required' } }),
  );
  await button(owner, 'Remove: Max').click();
  await owner.getByLabel('Own phone').check();
  assert.equal(await owner.getByRole('dialog').getByRole('checkbox').count(), 2);
  await inDialog(owner, 'Remove').click();
  await field(owner, 'Current password').fill(password);
  await check(owner, 'removing a member');
  await inDialog(owner, 'Remove').click();
  await owner.getByText('Removed from the team.').waitFor();
  assert.deepEqual(
    (await list<{ name: string }>(devices)).map(({ name }) => name),
    ['Main door', 'Foyer'],
  );
});

void test('an admin adds a company, gives a role, creates a key and changes the rights of a role', async () => {
  const company = unique('Chain');
  const role = `usher-${randomUUID().slice(0, 8)}`;
  const page = await visitAs('admin', '/staff/companies');
  await button(page, 'Add a company').click();
  await field(page, 'Name').fill(company);
  await page.keyboard.press('Enter');
  await row(page, company).waitFor();
  await check(page, 'companies');

  await post('/v1/policies', { role, region: '*', resource: 'check_in', action: 'create' });
  const ann = await newPerson('Ann');
  await page.goto('/staff/users');
  await field(page, 'Name, username or address').fill(ann.username);
  await page.keyboard.press('Enter');
  await row(page, ann.email).getByRole('button', { name: 'Roles' }).click();
  await button(page, 'Add a role').click();
  await field(page, 'Role 2').selectOption(role);
  await field(page, 'Where 2').selectOption(`All cinemas of ${company}`);
  await inDialog(page, 'Save').click();
  await row(page, ann.email).getByText(`${role} (${company})`).waitFor();
  await until(async () => (await page.getByRole('row').count()) === 2);
  await check(page, 'accounts');

  await page.goto('/staff/policy');
  await field(page, 'Role').selectOption(role);
  await page.getByLabel('Scan tickets').uncheck();
  await page.getByLabel('See tickets').check();
  await button(page, 'Save').click();
  await page.getByText('Saved.').waitFor();
  assert.deepEqual(await list(`/v1/policies?role=${role}`), [
    { role, region: '*', resource: 'ticket', action: 'read' },
  ]);
  await check(page, 'policy');

  const key = unique('Export');
  await page.goto('/staff/keys');
  await button(page, 'Create a key').click();
  await field(page, 'Name').fill(key);
  await page.keyboard.press('Enter');
  // A session of more than five minutes needs the password.
  await field(page, 'Key').or(field(page, 'Current password')).waitFor();
  if (await field(page, 'Current password').count()) {
    await field(page, 'Current password').fill(accountOf('admin', here).password);
    await page.keyboard.press('Enter');
  }
  assert.match(await field(page, 'Key').inputValue(), /^mk_live_/);
  await button(page, 'Done').click();
  await row(page, key).getByText('Works').waitFor();
  await check(page, 'API keys');
  await button(page, `Revoke: ${key}`).click();
  await inDialog(page, 'Revoke').click();
  await row(page, key).waitFor({ state: 'detached' });
});

longTest('an invitation is sent again, used for a new account, and another is withdrawn', async () => {
  const { id: company } = await post('/v1/companies', { name: unique('Chain') });
  const [kim, bob] = [newAddress('kim'), newAddress('bob')];
  for (const email of [kim, bob])
    await post(`/v1/companies/${company}/invitations`, { email, roles: [{ role: 'owner' }] });
  const [first, withdrawn] = [await invitationLink(kim), await invitationLink(bob)];
  const admin = await visitAs('admin', '/staff/team');
  await field(admin, 'Company').selectOption(company);
  await button(admin, `Send again: ${kim}`).click();
  const second = await invitationLink(kim, first);
  await button(admin, `Withdraw: ${bob}`).click();
  await inDialog(admin, 'Withdraw').click();
  await row(admin, bob).waitFor({ state: 'detached' });
  for (const link of [first, withdrawn])
    await (await visit(link)).getByText('This invitation no longer works').waitFor();

  const page = await visit(second);
  await field(page, 'Your name').waitFor();
  await page.reload();
  await field(page, 'Your name').fill('Kim');
  await field(page, 'Username').fill(accountOf('admin', here).username);
  await field(page, 'Password').fill(password);
  await page.keyboard.press('Enter');
  await page.getByText('Somebody else has this username.').waitFor();
  await field(page, 'Username').fill(`kim-${randomUUID().slice(0, 8)}`);
  await page.keyboard.press('Enter');
  await page.waitForURL('/staff');
  await page.goto('/staff/team');
  await button(page, 'Remove: Kim').click();
  await inDialog(page, 'Remove').click();
  await page.getByText('The company would have no owner left.').waitFor();
});
