// Walks through the pages that the manual shows, with the demo's data. Only `SAVE_SCREENSHOTS=1` takes the pictures.

import { test } from 'node:test';
import { fileURLToPath } from 'node:url';
import type { Locator, Page } from 'playwright-core';

import type { Cinema, Show } from '../../src/api/types.ts';
import { get, here, list, post, put, until } from './api.ts';
import { giveName, visit, visitAs, workAt } from './browser.ts';
import { now } from './clock.ts';
import { evening, groupCode, openScanner, scan } from './door.ts';
import { dayIn, newAddress, newCinema, newShow, sell, untilListed } from './fixtures.ts';
import { longTest } from './long.ts';
import { brandedCinema, readMail } from './papers.ts';
import { mailTo } from './platform.ts';
import { invitationLink } from './team.ts';
import { assertFits, key, openTill, printed, tile } from './till.ts';

const folder = fileURLToPath(new URL('../../../../docs/images/', import.meta.url));
const isSaving = !!process.env.SAVE_SCREENSHOTS;
// Other tests cover each of these pages.
const walk = isSaving ? test : longTest;

const WIDE = { viewport: { width: 1100, height: 820 }, colorScheme: 'dark' } as const;
const DESK = { viewport: { width: 1000, height: 720 }, colorScheme: 'light' } as const;
const PHONE = { viewport: { width: 390, height: 820 }, colorScheme: 'light' } as const;

/** Waits for the content that the picture is about. */
async function picture(page: Page, name: string, content: Locator): Promise<void> {
  await content.first().waitFor();
  await page.locator('.loading, .unknown, .film-picture:empty').first().waitFor({ state: 'detached' });
  if (!isSaving) return;
  await page.evaluate(() => scrollTo(0, 0));
  await page.screenshot({ path: `${folder}${name}.png` });
}

/** A coming show in the largest hall of the demo, of which nothing is sold yet. */
async function emptyDemoShow(): Promise<{ cinema: Cinema; show: Show }> {
  const [cinema] = await list<Cinema>('/v1/cinemas?q=Montparnasse');
  const from = new Date(now() + 3_600_000).toISOString();
  const shows = await list<Show>(`/v1/shows?limit=200&cinema_id=${cinema!.id}&from=${from}`);
  const show = shows.find(({ availability: { free, total } }) => free === total && total > 300);
  if (!show) throw new Error('the demo has no empty show left in its largest hall');
  return { cinema: cinema!, show };
}

/** Sells to some groups. Only a picture needs many. */
async function fill(show: Show): Promise<void> {
  for (const count of isSaving ? [2, 4, 3, 2, 5, 2, 2, 6, 3, 4, 2, 2, 5, 3] : [2]) await sell(show.id, count);
}

walk('the picture of the seat map', async () => {
  const { show } = await emptyDemoShow();
  await fill(show);
  const page = await visit(`/shows/${show.id}`, WIDE);
  await picture(page, 'seat-map', page.getByRole('button', { name: /^Remove seat/ }));
});

walk('the pictures of a ticket and its mail', async () => {
  const page = await visit('/sign-in', PHONE);
  const shop = { name: 'Moonlight Cinemas', colour: '#2f4fa8', terms: 'Be kind.' };
  const place = { name: 'Moonlight Mitte', address: 'Mondstraße 7, 10178 Berlin', country: 'DE' };
  const { showing } = await brandedCinema(page, shop, 'A Trip to the Moon', place);
  const show = await post('/v1/shows', { ...showing, starts_at: `${dayIn(2)}T19:15:00Z` });
  await page.goto(`/shows/${show.id}`);
  await page.getByRole('button', { name: 'Continue to payment' }).click();
  const email = await giveName(page);
  await page.getByRole('button', { name: 'Add Popcorn' }).click();
  await page.getByRole('button', { name: /^Pay 29/ }).click();
  await picture(page, 'ticket', page.getByRole('img', { name: /QR code/ }));
  await page.goto('about:blank');
  await page.setContent((await readMail(email, 'Your tickets')).html);
  await picture(page, 'mail', page.getByRole('img', { name: 'QR' }));
});

walk('the picture of a programme on a phone', async () => {
  const { cinema } = await emptyDemoShow();
  const page = await visit(`/cinemas/${cinema.id}`, { ...PHONE, colorScheme: 'dark' });
  // Most of today's shows may be over.
  await page.locator('.days a').nth(1).click();
  await picture(page, 'browse', page.locator('.time'));
});

walk('the picture of the operators’ page', async () => {
  const page = await visitAs('operator', '/operator', WIDE);
  await page.getByText('Updated').waitFor();
  await page.locator('.regions li').first().waitFor();
  await picture(page, 'operator', page.locator('.map svg'));
});

walk('the pictures of the staff pages', async () => {
  const { cinema, show } = await emptyDemoShow();
  await fill(show);
  const { reference } = await sell(show.id, 2);
  await untilListed(cinema, ({ id, availability }) => id === show.id && availability.sold > 2);
  await post(`/v1/cinemas/${cinema.id}/vouchers`, { discount: { type: 'percent', value: 20 }, uses: 50 });
  await post(`/v1/cinemas/${cinema.id}/gift-cards`, { amount: 2500, paid_with: 'cash' });

  const page = await visitAs('manager', '/staff/shows', { ...DESK, viewport: { width: 1280, height: 860 } });
  await workAt(page, cinema, show.business_date);
  await picture(page, 'programme', page.locator('.block', { hasText: show.title }));

  const pages = [
    ['hall', `/staff/halls/${show.hall_id}`, '.plan', 1400],
    ['prices', '/staff/prices', 'text=Rule 1', 1500],
    ['booking', `/staff/bookings?reference=${reference}`, '.payments', 960],
    ['gift-cards', '/staff/gift-codes', 'text=20% off a ticket', 940],
    ['reports', '/staff/reports', '.takings .share', 900],
  ] as const;
  for (const [name, address, content, height] of pages) {
    await page.setViewportSize({ ...DESK.viewport, height });
    await page.goto(address);
    await picture(page, name, page.locator(content));
  }
});

walk('the pictures of the door', async () => {
  const { family, cinema } = await evening();
  const page = await openScanner(cinema, 4, PHONE);
  await scan(page, await groupCode(family));
  await page.getByRole('checkbox', { name: 'C6' }).uncheck();
  await picture(page, 'door-group', page.getByText('Admit 3 of 4'));
  await page.getByText('Admit 3 of 4').click();
  await picture(page, 'door', page.getByText('Welcome'));
});

walk('the pictures of the till and its slips', async () => {
  const { cinema, show } = await emptyDemoShow();
  const page = await openTill(cinema, { colorScheme: 'light' });
  await page.goto(`/staff/till?show=${show.id}`);
  for (const name of ['Adult', 'Adult', 'Child']) await tile(page, name).first().click();
  await page.locator('.tile.item').first().click();
  await picture(page, 'counter', page.locator('.notes :enabled'));
  await key(page, 'Seats').click();
  await page.locator('.legend').waitFor();
  await assertFits(page);
  await key(page, 'Close').click();

  await tile(page, 'New gift card').click();
  for (const name of ['2', '5', 'Add to the basket']) await key(page, name).click();
  await key(page, /in cash$/)
    .last()
    .click();
  await printed(page, 'receipt');
  await page.emulateMedia({ media: 'print' });
  await page.setViewportSize({ width: 960, height: 540 });
  // One slip of each kind, side by side.
  await page.locator('#paper').evaluate(paper => {
    for (const further of paper.querySelectorAll('.slip-ticket + .slip-ticket, .slip-group')) further.remove();
    paper.style.cssText = 'display: grid; grid: auto / repeat(3, 72mm); justify-content: space-around; width: auto';
  });
  await picture(page, 'slips', page.locator('#paper'));
});

walk('the pictures of a distributor’s schedule and the shop', async () => {
  const { cinema, show } = await emptyDemoShow();
  const { distributor } = await get<{ distributor?: string }>(`/v1/movies/${show.movie_id}`);
  const page = await visitAs('admin', '/staff/reports', { ...DESK, viewport: { width: 1000, height: 800 } });
  await workAt(page, cinema);
  await page.getByRole('button', { name: 'Add a distributor' }).click();
  const dialog = page.getByRole('dialog');
  await dialog.getByLabel('Distributor').fill(distributor ?? 'Lantern Pictures');
  await dialog.getByLabel('Email addresses').fill('returns@example.org');
  await picture(page, 'returns', dialog.getByText('in the four weeks before and after today'));

  await page.setViewportSize({ width: 1200, height: 920 });
  await page.goto('/staff/shop');
  await page.getByLabel('Name of the shop').fill('Northern Lights');
  await page.getByLabel('Colour', { exact: true }).fill('#0b4f3a');
  await picture(page, 'shop', page.locator('.previews'));
});

walk('the picture of the widget', async () => {
  const { cinema } = await emptyDemoShow();
  const page = await visitAs('admin', '/staff/web-site', { ...DESK, viewport: { width: 1260, height: 1010 } });
  await workAt(page, cinema);
  await page.getByRole('link', { name: cinema.name }).waitFor();
  await picture(page, 'web-site', page.locator('a.time'));
});

walk('the picture of a programme with versions', async () => {
  const { cinema, show } = await emptyDemoShow();
  const house = await post<Cinema>('/v1/cinemas', {
    name: 'Lichtburg',
    address: 'Kettwiger Straße 36, Essen',
    latitude: 51.45,
    longitude: 7.01,
    time_zone: cinema.time_zone,
    currency: 'EUR',
  });
  const hall = await post(`/v1/cinemas/${house.id}/halls`, { name: 'Hall 1', grid: { rows: 8, seats: 12 } });
  const prices = [{ seat_type: 'standard', category: 'adult', amount: 1200 }];
  const versions = [
    { attributes: ['relaxed', 'audio_description'], audio_language: 'de' },
    { attributes: ['imax', '3d'] },
    { audio_language: 'en', subtitle_language: 'de', note: 'With a talk by the director' },
  ];
  for (const [at, version] of versions.entries()) {
    const starts_at = new Date(Math.floor(now() / 86_400_000) * 86_400_000 + (35 + 4 * at) * 3_600_000).toISOString();
    await post('/v1/shows', { hall_id: hall.id, movie_id: show.movie_id, starts_at, prices, ...version });
  }
  await untilListed(house, ({ note }) => !!note);
  const page = await visit(`/cinemas/${house.id}`, { ...DESK, viewport: { width: 1000, height: 600 } });
  await picture(page, 'show-facts', page.locator('.time .note'));
});

walk('the pictures of the checklist and the settings', async () => {
  const cinema = await post<Cinema>('/v1/cinemas', {
    name: 'Lighthouse',
    country: 'IE',
    postal_address: { street: '1 Market Square', postal_code: 'D07 R6YE', city: 'Dublin' },
    latitude: 53.3487,
    longitude: -6.279,
    time_zone: 'Europe/Dublin',
    currency: 'EUR',
  });
  const page = await visitAs('admin', '/staff', { ...DESK, viewport: { width: 1280, height: 760 } });
  await workAt(page, cinema);
  await picture(page, 'first-day', page.getByRole('link', { name: 'Add a hall' }));
  await page.goto('/staff/settings');
  await picture(page, 'settings', page.getByRole('button', { name: 'Save the till' }));
});

walk('the picture of an import', async () => {
  const { cinema, show } = await emptyDemoShow();
  const day = new Date(now() + 40 * 86_400_000).toISOString().slice(0, 10);
  const rows = [`14:00;${show.hall_name};3D`, `14:30;${show.hall_name};`, '20:00;Studio;'];
  const file = ['Date;Time;Screen;Format;Film;Week', ...rows.map(row => `${day};${row};${show.title};2`)].join('\n');
  const page = await visitAs('manager', '/staff/import', { ...DESK, viewport: { width: 1000, height: 1680 } });
  await workAt(page, cinema);
  await page.goto('/staff/import?kind=programme');
  await page
    .getByLabel('Choose a file')
    .setInputFiles({ name: 'week.csv', mimeType: 'text/csv', buffer: Buffer.from(file) });
  await picture(page, 'import', page.getByText('Answer the questions first.'));
});

walk('the pictures of the team and the audit log', async () => {
  const { cinema, show } = await emptyDemoShow();
  const team = `/v1/companies/${cinema.company_id}`;
  const [owner, cashier] = [[{ role: 'owner' }], [{ role: 'employee', cinema_id: cinema.id }]];
  const password = 'seven green lamps';
  const people = [
    { name: 'Odile Marchand', username: 'odile', roles: owner },
    { name: 'Sami Haddad', username: 'sami', roles: cashier },
  ];
  for (const { roles, ...person } of people) {
    const email = `${person.username}@example.org`;
    await post(`${team}/invitations`, { email, roles });
    const token = (await invitationLink(email)).split('=')[1];
    await post('/v1/auth/invitations/sign-up', { token, ...person, password });
  }
  await post(`${team}/invitations`, { email: 'noor@example.org', roles: [{ role: 'manager', cinema_id: cinema.id }] });
  await sell(show.id, 2);
  const page = await visit('/sign-in?next=/staff/team', { ...DESK, viewport: { width: 1280, height: 760 } });
  await page.getByLabel('Email address or username').fill('odile');
  await page.getByLabel('Password').fill(password);
  await page.keyboard.press('Enter');
  await picture(page, 'team', page.getByText('Sent', { exact: true }));
  await page.goto('/staff/audit');
  await picture(page, 'audit-log', page.getByText('joined the team'));
});

walk('the pictures of free seating and of a move', async () => {
  const { cinema, show } = await emptyDemoShow();
  for (const count of [4, 2, 5, 3, 6]) await sell(show.id, count);
  const hall = await post(`/v1/cinemas/${cinema.id}/halls`, { name: 'Salon', grid: { rows: 3, seats: 6 } });
  const page = await visitAs('admin', '/staff', { ...DESK, viewport: { width: 1100, height: 960 } });
  await workAt(page, cinema);
  await page.goto(`/staff/shows?day=${show.business_date}`);
  await page.locator(`[data-stop="${show.id}"]`).dblclick();
  await page.getByRole('button', { name: 'Move to another hall now' }).click();
  await page.getByRole('dialog', { name: 'Move to another hall' }).getByLabel('Hall').selectOption(hall.id);
  await picture(page, 'move-show', page.getByText('1 booking does not fit'));

  await post(`/v1/shows/${show.id}/change-hall`, { hall_id: show.hall_id, free_seating: true });
  const customer = await visit(`/shows/${show.id}`, DESK);
  await picture(customer, 'free-seating', customer.getByText('2 tickets'));
});

walk('the picture of a film', async () => {
  const age_rating = { label: 'FSK 12', min_age: 12, accompanied_from: 6 };
  const { id } = await post('/v1/movies', {
    title: 'The Salt Road',
    runtime_min: 104,
    release_date: new Date(now()).toISOString().slice(0, 10),
    genre: 'Drama',
    director: 'Ines Kolb',
    distributor: 'Harbour Pictures',
    cast: ['Mara Lind', 'Jon Okafor'],
    synopsis: 'Two sisters drive their father’s last load across the mountains.',
    localized: [{ country: 'DE', title: 'Die Salzstraße', age_rating }],
  });
  const page = await visitAs('admin', `/staff/films?film=${id}`, { ...DESK, viewport: { width: 1100, height: 1000 } });
  await picture(page, 'film', page.getByLabel('Local title'));
});

walk('the pictures of a delay and of the foyer screen', async () => {
  const { cinema, show } = await emptyDemoShow();
  const hall = await post(`/v1/cinemas/${cinema.id}/halls`, { name: 'Galerie', grid: { rows: 6, seats: 10 } });
  // Only a show that begins soon can be delayed, and the demo has none at night.
  const starts_at = new Date((Math.floor(now() / 900_000) + 2) * 900_000).toISOString();
  const soon = await post<Show>('/v1/shows', { hall_id: hall.id, movie_id: show.movie_id, starts_at });
  await untilListed(cinema, ({ id }) => id === soon.id);
  const page = await visitAs('manager', '/staff', DESK);
  await workAt(page, cinema, soon.business_date);
  await page
    .locator('.slots li', { hasText: 'Galerie' })
    .getByRole('button', { name: /^Delay/ })
    .click();
  await page.getByLabel('Minutes after').fill('10');
  await picture(page, 'delay', page.getByRole('dialog'));
  await page.keyboard.press('Enter');
  await untilListed(cinema, ({ id, delay_min }) => id === soon.id && delay_min === 10);

  const address = await page.getByRole('link', { name: 'foyer' }).getAttribute('href');
  const screen = await visit(address!, { ...WIDE, viewport: { width: 1280, height: 720 } });
  // Two pages take turns; the delayed show is on the first.
  await picture(screen, 'foyer', screen.locator('main li', { hasText: 'Galerie' }));
  // It would otherwise lead the programme, which other tests look at.
  await post(`/v1/shows/${soon.id}/cancel`, { reason: 'The test is over.' });
});

walk('the picture of a closed shift', async () => {
  const cinema = await newCinema(undefined, here, { name: 'Capitol' });
  const show = await newShow({ cinema });
  await put(`/v1/cinemas/${cinema.id}/till`, { cash: 'shifts' });
  // `sell` uses the admin's account, so its cash belongs to this shift.
  const page = await visitAs('admin', '/staff', DESK);
  await workAt(page, cinema);
  const dialog = page.getByRole('dialog');
  const count = async (name: string, amount: string) => {
    await key(page, name).click();
    await dialog.locator('input:focus').fill(amount);
    await dialog.getByRole('button', { name }).click();
  };
  await count('Open shift', '150');
  await dialog.waitFor({ state: 'detached' });
  await sell(show, 10);
  await count('Close shift', '274.50');
  await picture(page, 'shift', dialog.getByRole('row', { name: /Difference.*0[.,]50/ }));
});

walk('the pictures of devices, the newsletter and a webhook', async () => {
  const cinema = await newCinema(undefined, here, { name: 'Gloria' });
  const devices = `/v1/cinemas/${cinema.id}/devices`;
  for (const [name, job] of Object.entries({ 'Box office': 'till', 'Main entrance': 'door' })) {
    const { code } = await post<{ code: string }>(devices, { name, job });
    await post('/v1/devices/enrol', { code });
  }
  await post(devices, { name: 'Snack bar', job: 'till' });
  await put(`/v1/cinemas/${cinema.id}/pin`, { pin: '2580' });
  const page = await visitAs('admin', '/staff/devices', { ...DESK, viewport: { width: 1280, height: 760 } });
  await workAt(page, cinema);
  await page.getByText('Remove PIN').waitFor();
  await picture(page, 'devices', page.getByRole('row', { name: /Box office.*Enrolled/ }));

  await page.goto('/staff/webhooks');
  await key(page, 'Add an endpoint').last().click();
  await page.getByLabel('Address').fill('https://accounting.example.org/marquee');
  await page.getByLabel('Name').fill('Accounting');
  await picture(page, 'webhook', page.getByLabel('All events'));
  await page.keyboard.press('Escape');

  await page.getByRole('link', { name: 'Newsletter' }).click();
  await picture(page, 'newsletter', key(page, 'Download'));
});

walk('the picture of a reservation', async () => {
  const { cinema, show } = await emptyDemoShow();
  const page = await openTill(cinema, { colorScheme: 'light' });
  await page.goto(`/staff/till?show=${show.id}`);
  for (const name of ['Adult', 'Child']) await tile(page, name).first().click();
  await key(page, 'Reserve').click();
  await page.getByRole('dialog').locator('input:focus').fill('Ann Example');
  await page.keyboard.press('Enter');
  await picture(page, 'reservation', page.getByText('To be paid by'));
});

walk('the picture of a waiting list', async () => {
  const { cinema, show } = await emptyDemoShow();
  const hall = await post(`/v1/cinemas/${cinema.id}/halls`, { name: 'Loge', grid: { rows: 1, seats: 8 } });
  const starts_at = `${dayIn(2)}T19:00:00Z`;
  const { id } = await post('/v1/shows', { hall_id: hall.id, movie_id: show.movie_id, starts_at });
  await sell(id, 8);
  const page = await visit(`/waiting/${id}`, { ...PHONE, viewport: { width: 390, height: 640 } });
  const email = newAddress('ann');
  await page.getByLabel('Name').fill('Ann Example');
  await page.getByLabel('Email').fill(email);
  await key(page, 'Join the waiting list').click();
  await page.getByText('You are not on the list yet').waitFor();
  const link = () => mailTo(email, 'Confirm your email address')?.match(/\/account\/verify\S+/)?.[0];
  await until(() => Promise.resolve(!!link()));
  await page.goto(link()!);
  await page.locator('main').getByRole('button').click();
  await picture(page, 'waiting-list', page.getByRole('heading', { name: 'You are number 1 on the list' }));
});
