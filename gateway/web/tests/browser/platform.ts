// The platform under test: its accounts, its regions, and for a platform on this machine the processes that tests stop.

import assert from 'node:assert/strict';
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';

interface Account {
  username: string;
  password: string;
  role: string;
  region?: string | null;
}
/** The part of `run.json` that the tests use. `marquee up` writes it. */
interface Run {
  accounts: Account[];
  processes: { name: string; region: string; pid: number }[];
  /** The folder of the mails that the platform has sent. */
  mail?: string;
}

const file = process.env.MARQUEE_RUN ?? fileURLToPath(new URL('../../../../.marquee/run.json', import.meta.url));
const run: Run = existsSync(file) ? JSON.parse(readFileSync(file, 'utf8')) : { accounts: [], processes: [] };
const accounts: Account[] = process.env.MARQUEE_ACCOUNTS ? JSON.parse(process.env.MARQUEE_ACCOUNTS) : run.accounts;

/** An account whose role is valid in this region. */
export function accountOf(role: string, region: string): Account {
  const found = accounts.find(account => account.role === role && (account.region ?? region) === region);
  if (!found) throw new Error(`no account of an ${role}; set MARQUEE_RUN or MARQUEE_ACCOUNTS`);
  return found;
}

export const canReadMails = !!run.mail;

/** The file of the newest mail to this address with this subject; undefined if there is none yet. */
export function rawMailTo(address: string, subject: string): string | undefined {
  const files = readdirSync(run.mail!).filter(name => name.endsWith('.eml'));
  const mails = files.sort().map(name => readFileSync(join(run.mail!, name), 'utf8').replaceAll('\r\n', '\n'));
  return mails.findLast(mail => mail.includes(`\nTo: ${address}\n`) && mail.includes(`Subject: ${subject}\n`));
}

/** As `rawMailTo`, with its text decoded. That damages attachments. */
export function mailTo(address: string, subject: string): string | undefined {
  const found = rawMailTo(address, subject);
  if (!found?.includes('Content-Transfer-Encoding: quoted-printable')) return found;
  return found
    .replaceAll('=\n', '')
    .replace(/(=[0-9A-F]{2})+/g, bytes => Buffer.from(bytes.replaceAll('=', ''), 'hex').toString());
}

/** Whether the region runs on this machine. */
export const canLose = (region: string) => run.processes.some(part => part.region === region);

export const stopGateway = (region: string) => kill(region, 'gateway');

/**
 * Sends SIGKILL to one service of a region or to all, as `marquee ctl kill` does. Returns a function that starts them
 * again and waits until they are ready.
 */
export async function kill(region: string, service?: string): Promise<() => Promise<void>> {
  const { url, token } = JSON.parse(readFileSync(join(dirname(file), 'control.json'), 'utf8')) as Record<
    string,
    string
  >;
  const order = async (action: 'kill' | 'start') => {
    const response = await fetch(`${url}/${action}`, {
      method: 'POST',
      headers: { authorization: `Bearer ${token}`, 'content-type': 'application/json' },
      body: JSON.stringify({ place: region, service }),
    });
    assert.ok(response.ok, await response.text());
  };
  await order('kill');
  return () => order('start');
}
