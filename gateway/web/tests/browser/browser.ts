// What the browser tests share. README.md describes the environment variables that choose the platform.

import assert from 'node:assert/strict';
import { rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, afterEach } from 'node:test';
import { type BrowserContext, type BrowserContextOptions, chromium, type Page } from 'playwright-core';

import { base, here, PATIENCE_SECONDS } from './api.ts';
import { offsetMs, shiftClock } from './clock.ts';
import { newAddress } from './fixtures.ts';
import { accountOf } from './platform.ts';

/** What the browser's camera shows, in the format y4m. It is read when a page starts the camera. */
export const cameraFile = join(tmpdir(), `marquee-camera-${process.pid}.y4m`);

const browser = await chromium.launch({
  executablePath: process.env.CHROMIUM ?? '/usr/bin/chromium',
  args: [
    // Chromium's sandbox does not work for root.
    ...(process.getuid?.() === 0 ? ['--no-sandbox'] : []),
    // Without a graphics card, Chromium would emulate one.
    '--disable-gpu',
    // The headless shell cannot ask for permission. There is no camera while its file is missing.
    '--use-fake-ui-for-media-stream',
    '--use-fake-device-for-media-stream',
    `--use-file-for-fake-video-capture=${cameraFile}`,
  ],
});
const contexts: BrowserContext[] = [];
const pageErrors: string[] = [];
// Open pages go on following seats and regions.
afterEach(async () => {
  for (const context of contexts.splice(0)) {
    await Promise.all(context.pages().map(page => page.unrouteAll({ behavior: 'ignoreErrors' })));
    await context.close();
  }
  assert.deepEqual(pageErrors.splice(0), []);
});
after(async () => {
  await browser.close();
  rmSync(cameraFile, { force: true });
});

/** Runs in the page, whose pauses before retries are random. Park and Miller's generator, with a fixed seed. */
function seedRandom(): void {
  let state = 20_261_118;
  Math.random = () => (state = (state * 48_271) % 0x7fff_ffff) / 0x7fff_ffff;
}

/** A new visitor. Errors of the page fail the test that opened it. */
export async function visit(path: string, options: BrowserContextOptions = {}): Promise<Page> {
  const context = await browser.newContext({
    baseURL: base,
    locale: 'en-GB',
    timezoneId: 'Europe/London',
    viewport: { width: 1280, height: 900 },
    reducedMotion: 'reduce',
    ...options,
  });
  contexts.push(context);
  context.setDefaultTimeout(PATIENCE_SECONDS * 1000);
  await context.addInitScript(shiftClock, offsetMs);
  await context.addInitScript(seedRandom);
  const page = await context.newPage();
  page.on('pageerror', error => pageErrors.push(error.stack ?? error.message));
  page.on('console', message => {
    if (message.text().includes('Content Security Policy')) pageErrors.push(message.text());
  });
  await page.goto(path);
  return page;
}

/** Shorter than the life of an access token, so that visitors who share a session never use its refresh token. */
const SESSION_MS = 240_000;
const sessions = new Map<string, { storageState: BrowserContextOptions['storageState']; endsAt: number }>();

/** A visitor who has signed in with the platform's account of this role. */
export async function visitAs(role: string, path: string, options: BrowserContextOptions = {}): Promise<Page> {
  const session = sessions.get(role);
  if (session && performance.now() < session.endsAt) {
    return visit(path, { ...options, storageState: session.storageState });
  }
  const { username, password } = accountOf(role, here);
  const page = await visit(`/sign-in?next=${encodeURIComponent(path)}`, options);
  await page.getByLabel('Email address or username').fill(username);
  await page.getByLabel('Password').fill(password);
  await page.keyboard.press('Enter');
  await page.waitForURL(address => address.pathname === path.split('?')[0]);
  const { cookies, origins } = await page.context().storageState();
  const withoutChoices = origins.map(({ origin, localStorage }) => ({
    origin,
    localStorage: localStorage.filter(({ name }) => name === 'marquee.visitor'),
  }));
  sessions.set(role, { storageState: { cookies, origins: withoutChoices }, endsAt: performance.now() + SESSION_MS });
  return page;
}

/** Continues as a guest. Returns the email address. */
export async function giveName(page: Page): Promise<string> {
  const email = newAddress('ann');
  await page.getByLabel('Name').fill('Ann Example');
  await page.getByLabel('Email address').fill(email);
  await page.keyboard.press('Enter');
  return email;
}

export const seat = (page: Page, row: string, number: number) =>
  page.getByRole('gridcell', { name: new RegExp(`^Row ${row}, seat ${number},`) });

/** Selects the cinema of the staff pages, and the day on pages that show one. */
export async function workAt(page: Page, cinema: { id: string }, day?: string): Promise<void> {
  await page.getByLabel('Cinema', { exact: true }).selectOption(cinema.id);
  await page.waitForFunction(id => localStorage.getItem('marquee.workplace')?.includes(id), cinema.id);
  if (day) await page.getByLabel('Day', { exact: true }).and(page.locator('input')).fill(day);
}
