// The ticket scanner, with a camera that shows the QR code of a real ticket.

import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { test } from 'node:test';

import { get, list, post, until } from './api.ts';
import { check } from './axe.ts';
import { cameraFile, visitAs } from './browser.ts';
import { evening, groupCode, openScanner, scan } from './door.ts';
import { newShow, sell } from './fixtures.ts';

/** Writes the film that the browser's camera shows: ten pictures of the QR code, in shades of grey. */
async function film(ticket: string): Promise<void> {
  const [width, height] = [640, 480];
  const svg = await get<string>(`/v1/tickets/${ticket}.svg?code=short`);
  const size = Number(/width="(\d+)"/.exec(svg)![1]);
  const picture = Buffer.alloc(width * height, 235);
  // Each dark module of the code is a square in the picture's path.
  for (const [, x, y, side] of svg.matchAll(/M(\d+) (\d+)h(\d+)/g)) {
    for (let line = 0; line < Number(side); line++) {
      const start = (((height - size) >> 1) + Number(y) + line) * width + ((width - size) >> 1) + Number(x);
      picture.fill(16, start, start + Number(side));
    }
  }
  const frame = Buffer.concat([Buffer.from('FRAME\n'), picture, Buffer.alloc((width * height) / 2, 128)]);
  const head = `YUV4MPEG2 W${width} H${height} F10:1 Ip A1:1 C420\n`;
  writeFileSync(cameraFile, Buffer.concat([Buffer.from(head), ...Array<Buffer>(10).fill(frame)]));
}

/** Runs in the page: whether it is saved, and has uploaded an admission that it decided alone because the server was slow. */
async function isReadyForOffline(): Promise<boolean> {
  const result = <T>(request: IDBRequest<T>) =>
    new Promise<T>(done => (request.onsuccess = () => done(request.result)));
  const database = await result(indexedDB.open('door'));
  const waiting = await result(database.transaction('admissions').objectStore('admissions').count());
  database.close();
  return (
    waiting === 0 && !!navigator.serviceWorker.controller && !!(await caches.match('/staff/door', { ignoreVary: true }))
  );
}

test('tickets are admitted by camera, and without a network by their code', async () => {
  const show = await newShow();
  const { tickets, reference } = await sell(show, 2);
  const [first, second] = tickets.map(({ id }) => id);
  await film(first!);
  const page = await visitAs('employee', '/staff/door', { permissions: ['camera'] });
  await page.goto(`/staff/door?show=${show}`);
  await page.getByText('0 of 2 tickets admitted').waitFor();
  await page.getByRole('button', { name: 'Start the camera' }).click();
  await page.getByText('Welcome').waitFor();
  assert.equal(await page.getByText('cannot check QR codes').count(), 0);
  await page.getByText('1 of 2 tickets admitted').waitFor();
  await until(() => page.evaluate(isReadyForOffline));

  await page.context().setOffline(true);
  await page.reload();
  const type = async (ticket: string) => {
    const { token } = await get<{ token: string }>(`/v1/tickets/${ticket}`);
    await page.getByLabel('Code of the booking').fill(token);
    await page.keyboard.press('Enter');
  };
  await type(second!);
  await page.getByText('Checked on this device').waitFor();
  await page.getByText('1 admission waits for a connection.').waitFor();
  await page.getByRole('button', { name: 'Start the camera' }).click();
  await page.getByText('Already admitted').waitFor();
  await page.getByRole('button', { name: 'Stop' }).click();
  await page.getByLabel('Code of the booking').fill('no ticket at all');
  await page.keyboard.press('Enter');
  await page.getByText('Not a ticket').waitFor();

  await page.context().setOffline(false);
  await page.waitForFunction(() => !document.querySelector('.door')!.textContent.includes('waits'));
  const stateOf = async (ticket: string) => {
    const { status, outside } = await get<Record<string, unknown>>(`/v1/tickets/${ticket}`);
    return outside ? 'outside' : status;
  };
  assert.equal(await stateOf(second!), 'admitted');

  // The visitors of this booking leave for a while; then the scan of one of them turns out to be a mistake.
  const find = async () => {
    await page.getByLabel('Code of the booking').fill(reference);
    await page.keyboard.press('Enter');
  };
  await find();
  const left = page.getByRole('button', { name: /leaves and will return/ });
  await left.first().click();
  await page.getByText('Outside').waitFor();
  assert.deepEqual((await Promise.all([first!, second!].map(stateOf))).sort(), ['admitted', 'outside']);
  await page.getByRole('button', { name: /^Undo the scan of seat/ }).click();
  await page.getByLabel('What went wrong?').fill('wrong show');
  await page.keyboard.press('Enter');
  await page.getByText('0 of 2 tickets admitted').waitFor();
  assert.deepEqual((await Promise.all([first!, second!].map(stateOf))).sort(), ['outside', 'valid']);
});

test('an enrolled scanner admits groups to all shows that start soon, also without a network', async () => {
  const { shows, family, cinema } = await evening();
  const [couple, early] = [await sell(shows.nextDoor, 2), await sell(shows.late, 1)];
  const page = await openScanner(cinema, 4);
  const says = (words: RegExp) => page.locator('.verdict', { hasText: words }).waitFor();
  const press = (name: string) => page.getByRole('button', { name }).click();
  await scan(page, await groupCode(family));
  await page.getByRole('checkbox', { name: 'C6' }).uncheck();
  await check(page, 'a group at the door');
  await press('Admit 3 of 4');
  await says(/Welcome.*Hall 1.*C3, C4, C5.*FSK 12.*Check: Student card 1 × Student/);
  await check(page, 'an admitted group');
  await until(() => page.evaluate(isReadyForOffline));

  await page.context().setOffline(true);
  await page.reload();
  await page.getByText('3 of 4 tickets admitted').waitFor();
  // A hand scanner types while no field has the focus, and with Caps Lock.
  await page.keyboard.type(`${(await groupCode(family)).toLowerCase()}\n`);
  await says(/Welcome.*Hall 1.*C6.*FSK 12.*Check: Student card.*on this device/);
  await scan(page, await groupCode(early.id));
  await says(/Too early.*Hall 3/);

  // This group is newer than the list.
  const friends = await groupCode((await sell(shows.nextDoor, 3)).id);
  await scan(page, friends);
  await page.getByRole('checkbox', { name: 'Visitor 3' }).uncheck();
  await press('Admit 2 of 3');
  await says(/Welcome.*Hall 2.*2 visitors/);
  await scan(page, friends);
  await says(/Welcome.*1 visitor/);
  await scan(page, friends);
  await says(/Already admitted/);

  // One of the couple has passed another door.
  await post(`/v1/shows/${shows.nextDoor}/check-ins`, { ticket_ids: [couple.tickets[0]!.id], nonce: 'other door' });
  await page.getByLabel('Admit whole groups without asking').check();
  await scan(page, await groupCode(couple.id));
  await page.getByText('6 admissions wait').waitFor();
  await page.context().setOffline(false);
  const conflicts = page.getByRole('alert').getByRole('listitem');
  await conflicts.waitFor();
  assert.match(await conflicts.innerText(), new RegExp(`${couple.tickets[0]!.seat}: Already admitted`));
  await page.getByText('for a connection').waitFor({ state: 'detached' });
  const admitted = async (show: string) =>
    (await list<{ status: string }>(`/v1/shows/${show}/door-list`)).filter(({ status }) => status === 'admitted')
      .length;
  assert.deepEqual(await Promise.all(Object.values(shows).map(admitted)), [4, 5, 0]);
});

test('a browser without Ed25519 is warned when the page opens', async () => {
  const page = await visitAs('employee', '/staff/door');
  await page.addInitScript(() => {
    const lacks = () => Promise.reject(new DOMException('Unrecognized name', 'NotSupportedError'));
    Object.assign(crypto.subtle, { generateKey: lacks, importKey: lacks, verify: lacks });
  });
  await page.reload();
  await page.getByText('cannot check QR codes without a connection').waitFor();
});
