import assert from 'node:assert/strict';
import { createHmac } from 'node:crypto';
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { text } from 'node:stream/consumers';
import { test, type TestContext } from 'node:test';
import type { Page } from 'playwright-core';

import { here, list, post, until } from './api.ts';
import { check } from './axe.ts';
import { visitAs, workAt } from './browser.ts';
import { newCinema, newShow, sell } from './fixtures.ts';
import { longTest } from './long.ts';
import { canLose } from './platform.ts';
import { skipUnless } from './skip.ts';

const skip = skipUnless(canLose(here), 'webhooks need a platform on the machine of their receiver');

/** Responds with `status` to what `secret` has signed, and with 401 to the rest. */
async function startReceiver(t: TestContext) {
  const receiver = { url: '', secret: '', status: 204, accepted: [] as string[] };
  const server = createServer((request, response) => {
    void text(request).then(body => {
      const header = (name: string) => String(request.headers[`webhook-${name}`]);
      const signature = createHmac('sha256', Buffer.from(receiver.secret.replace('whsec_', ''), 'base64'))
        .update(`${header('id')}.${header('timestamp')}.${body}`)
        .digest('base64');
      const status = header('signature').split(' ').includes(`v1,${signature}`) ? receiver.status : 401;
      if (status === 204) receiver.accepted.push(header('id'));
      response.writeHead(status).end();
    });
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  t.after(() => server.close().closeAllConnections());
  receiver.url = `http://127.0.0.1:${(server.address() as AddressInfo).port}/marquee`;
  return receiver;
}

const press = (page: Page, name: string) => page.getByRole('button', { name, exact: true }).last().click();
const see = (page: Page, words: string) => page.getByText(words).first().waitFor();

async function takeSecret(page: Page): Promise<string> {
  const secret = await page.getByLabel('Secret', { exact: true }).inputValue();
  await press(page, 'Done');
  return secret;
}

void test(
  'a manager adds an endpoint, changes its secret, reads why a test fails, and sends it again',
  { skip },
  async t => {
    const [receiver, cinema] = [await startReceiver(t), await newCinema()];
    const page = await visitAs('manager', '/staff/webhooks');
    await workAt(page, cinema);
    await press(page, 'Add an endpoint');
    await page.getByLabel('Address').fill(receiver.url);
    await page.getByLabel('Name').fill('<i>Books</i>');
    await page.getByLabel('All events').uncheck();
    await press(page, 'Add');
    await see(page, 'Choose at least one event.');
    await page.getByLabel('Order confirmed').check();
    await press(page, 'Add');
    receiver.secret = await takeSecret(page);
    await page.getByRole('heading', { name: '<i>Books</i>' }).waitFor();
    await press(page, 'Send a test event');
    await until(() => Promise.resolve(receiver.accepted.length === 1));

    await press(page, 'Change the secret');
    await page.getByLabel('The old secret ends').selectOption('At once');
    await press(page, 'Change the secret');
    const secret = await takeSecret(page);
    await press(page, 'Send a test event');
    await see(page, 'It may have another secret. (HTTP 401)');
    await check(page, 'an endpoint');
    receiver.secret = secret;
    await page.getByRole('row', { name: 'Failed' }).getByRole('button', { name: 'Send again' }).click();
    await page.getByRole('row', { name: 'Delivered' }).nth(1).waitFor();
    await page.getByRole('button', { name: 'Test event', exact: true }).first().click();
    await see(page, `"id": "${receiver.accepted[1]!}"`);
    await page.keyboard.press('Escape');

    await press(page, 'Delete');
    await page.getByRole('dialog').getByRole('button', { name: 'Delete' }).click();
    await see(page, 'Add an endpoint');
    assert.deepEqual(await list(`/v1/webhook-endpoints?cinema_id=${cinema.id}`), []);
    await page.goto('/staff/audit');
    await page.getByLabel('Topic').selectOption('systems');
    await see(page, 'changed the secret of the webhook endpoint at 127.0.0.1');
  },
);

longTest('an endpoint that its receiver has turned off catches up, and its log has pages', async t => {
  if (skip) return t.skip(skip);
  const [receiver, cinema] = [await startReceiver(t), await newCinema()];
  const show = await newShow({ cinema });
  const place = { company_id: cinema.company_id, cinema_id: cinema.id };
  const { id, secret } = await post<{ id: string; secret: string }>('/v1/webhook-endpoints', {
    ...place,
    url: receiver.url,
    event_types: ['order.confirmed'],
  });
  Object.assign(receiver, { secret, status: 410 });
  for (let sale = 0; sale < 21; sale++) await sell(show, 1);
  const page = await visitAs('manager', '/staff/webhooks');
  await workAt(page, cinema);
  await see(page, receiver.url);
  await check(page, 'the endpoints');
  await page.locator(`a[href$="${id}"]`).click();
  await page.locator('dl').getByText('The receiver asked for no more events.').waitFor();
  await press(page, 'Edit');
  await page.getByLabel('Name').fill('Books');
  await check(page, 'the settings of an endpoint');
  await press(page, 'Save');
  await page.getByRole('heading', { name: 'Books' }).waitFor();
  receiver.status = 204;
  await press(page, 'Turn on');
  await until(
    async () => (await list(`/v1/webhook-endpoints/${id}/deliveries?status=delivered&limit=50`)).length === 21,
  );
  await page.getByLabel('Status', { exact: true }).selectOption('Delivered');
  for (const [button, number, rows] of [
    ['Older', 2, 1],
    ['Newer', 1, 20],
  ] as const) {
    await press(page, button);
    await see(page, `Page ${number}`);
    assert.equal(await page.getByRole('row', { name: 'Order confirmed' }).count(), rows);
  }
  await press(page, 'Order confirmed');
  await check(page, 'an event');
  await page.keyboard.press('Escape');
  await page.getByLabel('Status', { exact: true }).selectOption('Failed');
  await see(page, 'No delivery has this status.');
  await press(page, 'Turn off');
  await see(page, 'Somebody turned it off.');
});
