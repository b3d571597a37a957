// From a package to a sold ticket, and from its backup to the same bookings. tests/platform/package.rs runs it.

import assert from 'node:assert/strict';
import { chmodSync, chownSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';

import type { Reservation } from '../../../src/api/types.ts';
import { checkout, listen, startAuthority, startStripe, url } from './outside.ts';
import { eventually, run, start, stopAll } from './processes.ts';

const NOBODY = 65534;
const ADMIN = { username: 'owner', password: 'seven green lamps', role: 'admin' };
const kind = process.env.E2E_PACKAGE ?? 'tar';
const folder = mkdtempSync(join(tmpdir(), 'marquee-package-'));
chmodSync(folder, 0o755);
const program = join(folder, 'usr/bin/marquee');

async function install(): Promise<void> {
  const prefix = join(folder, 'usr');
  mkdirSync(prefix);
  if (kind === 'cargo') {
    const source = ['--git', `file://${checkout}`, 'marquee'];
    await run('cargo', ['install', '--locked', '--quiet', '--root', prefix, ...source], { cwd: folder });
    return;
  }
  const env = { ...process.env, COMPRESSION: '1' };
  const { stdout } = await run(join(checkout, 'scripts/package'), [process.env.E2E_PROGRAM!, folder, kind], { env });
  if (kind === 'deb') await run('dpkg-deb', ['--extract', stdout.trim(), folder]);
  else await run('tar', ['-xf', stdout.trim(), '--strip-components=1', '-C', prefix]);
  assert.match(readFileSync(join(prefix, 'share/bash-completion/completions/marquee'), 'utf8'), /\brestore\b/);
}

/** An empty folder, in which someone other than root runs commands. */
function machine(name: string) {
  const cwd = join(folder, name);
  mkdirSync(cwd);
  const isRoot = process.getuid?.() === 0;
  if (isRoot) chownSync(cwd, NOBODY, NOBODY);
  const options = { cwd, env: { PATH: process.env.PATH }, ...(isRoot && { uid: NOBODY, gid: NOBODY }) };
  return {
    marquee: async (...args: string[]) => (await run(program, args, options)).stdout,
    async serve() {
      const server = await start(program, ['serve'], /Marquee is ready/, options);
      // This process accepts only a certificate from pebble.
      await eventually(() => fetch(url)).catch(() => assert.fail(server.output()));
      return server;
    },
  };
}

void test(`a cinema opens with the package (${kind}), loses its server, and restores every booking`, async t => {
  t.after(async () => {
    await stopAll();
    rmSync(folder, { recursive: true, maxRetries: 10 });
  });
  await install();
  const [acme, stripe] = [await startAuthority(folder), await startStripe()];
  const first = machine('first');
  const fromReadme = /marquee (init --url) https:/.exec(readFileSync(join(checkout, 'README.md'), 'utf8'))![1]!;
  const init = [...fromReadme.split(' '), url, '--listen', listen, ...acme, ...stripe.flags];
  const link = /https:\S+\/setup#\S+/.exec(await first.marquee(...init))![0];
  await assert.rejects(first.marquee(...init), /already/);
  const server = await first.serve();

  // These modules call the platform when they load.
  Object.assign(process.env, { MARQUEE_WEB_URL: url, MARQUEE_ACCOUNTS: JSON.stringify([ADMIN]) });
  const { get, post, until } = await import('../api.ts');
  const { giveName, seat, visit } = await import('../browser.ts');
  const { newCinema, newShow } = await import('../fixtures.ts');

  const owner = await visit(link, { ignoreHTTPSErrors: true });
  const fields = {
    Name: 'The Owner',
    'Email address': 'owner@example.org',
    Username: ADMIN.username,
    Password: ADMIN.password,
  };
  for (const [label, value] of Object.entries(fields)) await owner.getByLabel(label, { exact: true }).fill(value);
  await owner.keyboard.press('Enter');
  await owner.getByRole('link', { name: 'Add a cinema', exact: true }).waitFor();

  const show = await newShow();
  const customer = await visit(`/shows/${show}`, { ignoreHTTPSErrors: true });
  await customer.route('https://checkout.example/*', async route => {
    const body = `<a href="${await stripe.checkOut(route.request().url())}">Back to the shop</a>`;
    await route.fulfill({ contentType: 'text/html', body });
  });
  await seat(customer, 'D', 7).click();
  await customer.getByRole('button', { name: 'Continue to payment' }).click();
  await giveName(customer);
  await customer.getByRole('button', { name: /^Pay/ }).click();
  await customer.getByRole('link', { name: 'Back to the shop' }).click();
  await customer.getByRole('img', { name: /QR code/ }).waitFor();
  assert.equal(await stripe.charged(), 1250);

  const sold = [await get<Reservation>(`/v1${new URL(customer.url()).pathname}`)];
  await Promise.all([owner.close(), customer.close()]);
  const cinema = await newCinema('Lighthouse', undefined, { time_zone: 'Europe/Dublin' });
  const large = await newShow({ cinema, grid: { rows: 40, seats: 50 } });
  const sell = async (payment: object = { method: 'cash' }) => {
    const { id } = await post(`/v1/shows/${large}/reservations`, { best: { count: 1 }, guest: true });
    await post(`/v1/reservations/${id}/payments`, payment);
    return get<Reservation>(`/v1/reservations/${id}`);
  };
  const closing = new AbortController();
  const sales = (async () => {
    while (!closing.signal.aborted && sold.length < 1900) sold.push(await sell());
  })();
  await until(() => Promise.resolve(sold.length > 10));
  const acknowledged = [...sold];
  await first.marquee('backup', '--out', 'backup.age').finally(() => closing.abort());
  await sales;
  assert.ok(sold.length > acknowledged.length, 'sales went on during the backup');
  await sell({ method: 'card', token: 'pm_card_visa', return_url: url + '/' });
  writeFileSync(join(folder, 'key'), await first.marquee('backup', '--print-key'));
  await server.stop('SIGKILL');

  const second = machine('second');
  const restore = ['restore', '../first/backup.age', '--key', '../key'];
  const report = await second.marquee(...restore);
  assert.equal(report.match(/12\.50 EUR +main\/pi_\w+ +Night Train/g)?.length, 1, report);
  await assert.rejects(second.marquee(...restore), /--overwrite/);
  const restored = await second.serve();
  for (const before of acknowledged) {
    const after = await get<Reservation>(`/v1/reservations/${before.id}`);
    assert.deepEqual([after.status, after.total, after.tickets], ['paid', before.total, before.tickets]);
  }
  assert.equal((await sell()).status, 'paid');
  assert.equal(await restored.stop(), 0);
});
