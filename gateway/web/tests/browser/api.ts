// Calls the API without a browser, to prepare data and to check results.

import { randomUUID } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';

import { accountOf } from './platform.ts';

export const base = process.env.MARQUEE_WEB_URL ?? 'http://localhost:9300';

/** Long, because the platform and the browser may share a busy machine. */
export const PATIENCE_SECONDS = 60;

/** Waits for a condition that the page's content does not show. */
export async function until(condition: () => Promise<boolean>): Promise<void> {
  const end = Date.now() + PATIENCE_SECONDS * 1000;
  while (!(await condition())) {
    if (Date.now() > end) throw new Error(`still false after ${PATIENCE_SECONDS} s: ${condition}`);
    await sleep(100);
  }
}

/** Repeats the request after temporary errors: the machine may be busy, and tests restart gateways. */
async function send<T>(path: string, body?: object, more: Record<string, string> = {}, method = 'POST'): Promise<T> {
  const headers = { ...more, ...(body && { 'content-type': 'application/json', 'idempotency-key': randomUUID() }) };
  const request = { headers, ...(body && { method, body: JSON.stringify(body) }) };
  const end = Date.now() + PATIENCE_SECONDS * 1000;
  for (;;) {
    const response = await fetch(base + path, request).catch(() => Response.error());
    const text = await response.text();
    if (response.ok) return (response.headers.get('content-type')?.includes('json') ? JSON.parse(text) : text) as T;
    const isTemporary = [0, 429, 502, 503, 504].includes(response.status) || text.includes('idempotency-key-in-flight');
    if (!isTemporary || Date.now() > end) throw new Error(`${path}: ${response.status} ${text}`);
    await sleep(500);
  }
}

/** The region of the gateway under test. */
export const { region: here } = await send<{ region: string }>('/v1/regions/nearest');

let session = { authorization: '', renewAt: 0 };

async function asAdmin(region?: string): Promise<Record<string, string>> {
  if (Date.now() > session.renewAt) {
    const { username, password } = accountOf('admin', here);
    const grant = { grant_type: 'password', username, password };
    const token = await send<{ access_token: string; expires_in: number }>('/v1/auth/token', grant);
    // Making an owner needs a sign-in of the last five minutes.
    session = { authorization: `Bearer ${token.access_token}`, renewAt: Date.now() + (token.expires_in * 1000) / 3 };
  }
  return { authorization: session.authorization, ...(region && { 'x-region': region }) };
}

export const get = async <T>(path: string, region?: string) => send<T>(path, undefined, await asAdmin(region));
export const list = async <T>(path: string, region?: string) => (await get<{ items: T[] }>(path, region)).items;
export const put = async (path: string, body: object) => send(path, body, await asAdmin(), 'PUT');
export const post = async <T = { id: string }>(path: string, body: object, region?: string) =>
  send<T>(path, body, await asAdmin(region));
