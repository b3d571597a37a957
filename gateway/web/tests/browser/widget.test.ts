import assert from 'node:assert/strict';
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { test, type TestContext } from 'node:test';

import type { Feed } from '../../src/widget/programme.tsx';
import { WORDS } from '../../src/widget/words.ts';
import { base, get, here, list, post, until } from './api.ts';
import { check } from './axe.ts';
import { giveName, visit, visitAs, workAt } from './browser.ts';
import { awkwardProgramme, dayIn, newCinema, newFilm, untilListed } from './fixtures.ts';
import { longTest } from './long.ts';
import { brandedCinema, canReadPapers, read } from './papers.ts';
import { skipUnless } from './skip.ts';

const SITE_STYLES = `
  html { font-size: 62.5%; --accent: red }
  body { font: italic 20px/3 serif; letter-spacing: 2px }
  main *, a, button { text-transform: uppercase !important }
  .dark { width: 200px; background: #111; color: oklch(95% 0 0) }`;

/** Serves a page of another origin, with obtrusive styles and the strictest policy that the manual promises. */
async function site(t: TestContext, html: string): Promise<string> {
  const { origin } = new URL(/src="(.*?)"/.exec(html)![1]!);
  const policy = `default-src 'none'; script-src ${origin}; connect-src ${origin}; img-src 'self' ${origin}; style-src 'nonce-site'; require-trusted-types-for 'script'`;
  const server = createServer((_, response) => {
    response.writeHead(200, { 'content-type': 'text/html', 'content-security-policy': policy });
    response.end(
      `<!doctype html><html lang="en"><title>Cinema</title><style nonce="site">${SITE_STYLES}</style><main><h1 class="box">Films</h1>${html}</main>`,
    );
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  t.after(() => server.close().closeAllConnections());
  return `http://localhost:${(server.address() as AddressInfo).port}`;
}

const tagOf = (cinema: string, language = 'en') =>
  `<script async src="${base}/widget.js" data-cinema="${cinema}" data-language="${language}"></script>`;

void test('the back office’s tag shows the programme on another site, and a visitor buys from there', async t => {
  const office = await visitAs('admin', '/staff/web-site');
  const title = '<img src=x> & Moon';
  const { cinema, showing } = await brandedCinema(office, { name: 'Moonlight', colour: '#2f4fa8' }, title, {
    country: 'US',
    time_zone: 'UTC',
  });
  await post('/v1/shows', { ...showing, starts_at: `${dayIn(3)}T01:15:00Z` });
  await untilListed(cinema, () => true);
  await until(async () => !!(await get<Feed>(`/v1/cinemas/${cinema.id}/feed.json`)).brand.light);
  await office.reload();
  await workAt(office, cinema);
  await office.getByRole('link', { name: title }).waitFor();
  const tag = office.getByRole('group', { name: 'Script tag' }).locator('code');
  const usual = await tag.innerText();
  await office.locator('.choices').getByLabel('Language').selectOption('de');
  await office.getByText('Französisch').waitFor();
  await check(office, '/staff/web-site');

  const page = await visit(await site(t, `${usual}<div class="dark">${await tag.innerText()}</div>`), {
    timezoneId: 'Asia/Tokyo',
  });
  const [wide, narrow] = [page.locator('main > marquee-programme'), page.locator('.dark > marquee-programme')];
  await narrow.locator('.dark').getByText('Französisch').waitFor();
  const style = await wide.getByRole('button', { pressed: true }).evaluate(day => {
    const { backgroundColor, fontSize, fontStyle, textTransform } = getComputedStyle(day);
    return [
      backgroundColor,
      fontSize,
      fontStyle,
      textTransform,
      getComputedStyle(document.querySelector('h1')!).padding,
    ];
  });
  assert.deepEqual(style, ['rgb(47, 79, 168)', '16px', 'normal', 'none', '0px']);
  await check(page, 'a site with two widgets');
  await narrow.getByRole('button', { name: 'heute' }).click();
  await narrow.getByText(WORDS.de.nothingOnDay).waitFor();
  assert.deepEqual(await page.context().storageState(), { cookies: [], origins: [] });

  const [shop] = await Promise.all([
    page.context().waitForEvent('page'),
    wide.getByRole('link', { name: /^1:15\sAM \w+ \d+ Studio/ }).click(),
  ]);
  await shop.getByRole('button', { name: 'Continue to payment' }).click();
  await giveName(shop);
  await shop.getByRole('button', { name: /^Pay/ }).click();
  await shop.getByRole('img', { name: /QR code/ }).waitFor();
});

void test('the widget says that it has failed, and that a cinema has no shows', async t => {
  const page = await visit('about:blank');
  await page.route('**/feed.json', route => route.abort(), { times: 1 });
  await page.goto(await site(t, tagOf((await newCinema()).id)));
  await page.getByRole('alert').getByText(WORDS.en.failed).waitFor();
  await check(page, 'a widget without a feed');
  await page.getByRole('button', { name: 'Try again' }).click();
  await page.getByText(WORDS.en.noShows).waitFor();
});

longTest('the widget fits long names into a narrow column in six languages, without canceled shows', async t => {
  const { cinema } = await awkwardProgramme();
  const tags = Object.keys(WORDS).map(language => tagOf(cinema.id, language));
  const page = await visit(await site(t, `<div class="dark">${tags.join('')}</div>`));
  for (const { status } of Object.values(WORDS)) await page.getByText(status.sold_out).waitFor();
  assert.equal(await page.locator('a.time').count(), 2 * tags.length);
  assert.equal(await page.locator('main > .dark').evaluate(column => column.scrollWidth), 200);
  await check(page, 'narrow widgets');
});

const skip = skipUnless(canReadPapers, 'the test of the feeds needs E2E_PYTHON');

void test('feeds have the public shows of business days, and follow a cancellation', { skip }, async () => {
  const cinema = await newCinema('Roxy, Mitte', here, { time_zone: 'Asia/Tokyo' });
  const film = await newFilm(`Oz; a\\b, ${'魔法使い'.repeat(12)}`);
  const hall = await post(`/v1/cinemas/${cinema.id}/halls`, { name: 'Studio', grid: { rows: 2, seats: 4 } });
  const [day, next] = [dayIn(2), dayIn(3)];
  const prices = [{ seat_type: 'standard', category: 'adult', amount: 900 }];
  const add = async (start: string, visibility = 'public') =>
    (
      await post('/v1/shows', {
        hall_id: hall.id,
        movie_id: film.id,
        starts_at: `${start}:00+09:00`,
        prices,
        visibility,
      })
    ).id;
  const [night, morning] = [await add(`${next}T01:00`), await add(`${next}T06:00`)];
  await add(`${day}T12:00`, 'draft');
  await add(`${day}T18:00`, 'private');
  await until(async () => (await list(`/v1/cinemas/${cinema.id}/shows`)).length === 4);
  const path = `/v1/cinemas/${cinema.id}/feed`;
  const shows = async (query: string) => (await get<Feed>(`${path}.json?${query}`)).shows;
  for (const [query, ids] of [
    ['', [night, morning]],
    [`from=${day}&to=${day}`, [night]],
    [`from=${next}`, [morning]],
  ] as const) {
    assert.deepEqual(
      (await shows(query)).map(({ id }) => id),
      ids,
      query,
    );
  }
  const [listed] = await shows('');
  assert.deepEqual(listed!.lowest_price, { amount: 900, currency: 'EUR' });
  const [first, second, ...more] = read('programme', await get<string>(`${path}.ics`));
  const entry = {
    uid: `${night}@marquee`,
    summary: film.title,
    location: `${cinema.name}, 1 Test Street`,
    url: listed!.url,
    dtstart: `${day}T16:00:00+00:00`,
    dtend: `${day}T17:40:00+00:00`,
    status: 'CONFIRMED',
    sequence: first!.sequence,
  };
  assert.deepEqual([first, more], [entry, []]);

  await post(`/v1/shows/${night}/cancel`, { reason: 'The projector is broken.' });
  await untilListed(cinema, ({ status }) => status === 'canceled');
  // The gateway has not kept this period.
  assert.deepEqual(read('programme', await get<string>(`${path}.ics?from=${day}`)), [
    { ...entry, status: 'CANCELLED', sequence: entry.sequence + 1 },
    second,
  ]);
});
