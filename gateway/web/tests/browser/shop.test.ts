import assert from 'node:assert/strict';
import { test } from 'node:test';

import { propertiesOf } from '../../src/staff/shop/colours.ts';
import { readable } from '../../src/ui/readable.ts';
import { base, get, here, post, put, until } from './api.ts';
import { check } from './axe.ts';
import { visit, visitAs, workAt } from './browser.ts';
import { newCinema, newShow, unique } from './fixtures.ts';

const LOGO =
  '<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 8 8"><circle cx="4" cy="4" r="4"/><script>throw 1</script></svg>';

void test('customers see a shop’s name, logo, colour and legal texts on its host, and all of them stay text', async () => {
  const company = await post('/v1/companies', { name: unique('Northern Lights') });
  const cinema = await newCinema('Aurora', here, { company_id: company.id });
  const office = await visitAs('admin', '/staff/shop');
  await workAt(office, cinema);
  const [name, terms] = ['<i>Aurora</i> & Co', '<img src=x onerror=alert(1)> No refunds.'];
  const fillAndSave = async (colour: string) => {
    await office.getByLabel('Name of the shop').fill(name);
    await office.getByLabel('Terms').fill(`# Tickets\n${terms}`);
    await office.getByLabel('Colour', { exact: true }).fill(colour);
    await office.keyboard.press('Enter');
  };
  await office.locator(`select[name=company] option[value="${company.id}"]:checked`).waitFor({ state: 'attached' });
  await fillAndSave('snow');
  await office.getByText('Enter # and six digits').waitFor();
  await check(office, '/staff/shop');
  await put(`/v1/companies/${company.id}/shop`, { name: 'A colleague’s' });
  await fillAndSave('fff');
  await office.getByRole('alert').getByRole('button').click();
  await until(async () => (await office.getByLabel('Name of the shop').inputValue()) === 'A colleague’s');
  const upload = (content: string) =>
    office
      .locator('input[type=file]')
      .setInputFiles({ name: 'logo.svg', mimeType: 'image/svg+xml', buffer: Buffer.from(content) });
  await upload('no picture');
  await office.getByText('cannot be read as a picture').waitFor();
  await upload(`\ufeff${LOGO}\r\n`);
  await office.getByRole('button', { name: 'Remove the logo' }).waitFor();
  // Browsers resolve names below localhost themselves.
  const own = Object.assign(new URL(base), { hostname: `${company.id.slice(4)}.localhost` });
  await office.getByLabel('Host name').fill(own.hostname);
  await office.getByLabel('I confirm').check();
  await fillAndSave('fff');
  await office.getByRole('link', { name: 'View as a customer' }).waitFor();
  const [show, other] = [await newShow({ cinema }), await newCinema()];
  await until(async () => (await get<string>(`/cinemas/${cinema.id}`)).includes(own.hostname));

  const plain = await visit(`/cinemas/${cinema.id}`, { javaScriptEnabled: false });
  await plain.getByRole('link', { name }).waitFor();
  const canonical = new URL((await plain.locator('link[rel=canonical]').getAttribute('href'))!);
  assert.deepEqual(
    [canonical.hostname, canonical.pathname],
    [own.hostname, readable('cinemas', cinema.id, cinema.name)],
  );

  const page = await visit(readable('shows', show, 'Any words'));
  await page.getByRole('gridcell').first().waitFor();
  await page.waitForFunction(() => document.querySelector<HTMLImageElement>('.brand img')?.naturalWidth === 320);
  for (const [property, value] of Object.entries(propertiesOf('#ffffff'))) {
    assert.equal(await page.evaluate(one => getComputedStyle(document.body).getPropertyValue(one), property), value);
  }
  assert.ok((await page.title()).endsWith(` – ${name}`));
  await check(page, 'a show in white');
  await page.getByRole('link', { name: 'Terms' }).click();
  await page.getByRole('heading', { name: 'Tickets' }).waitFor();
  await page.getByText(terms).waitFor();
  await check(page, '/legal');

  // A platform with HTTPS has no certificate for this host.
  if (own.protocol !== 'http:') return;
  await page.goto(own.origin);
  await page.locator(`a.time[href$="${show}"]`).waitFor();
  assert.equal(await page.locator('a.time').count(), 1);
  await check(page, 'the home page of a company');
  await until(async () => (await page.goto(`${own.origin}/cinemas/${other.id}`))?.status() === 404);
});
