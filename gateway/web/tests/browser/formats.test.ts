// Prices, times and dates follow the cinema's country; words follow the visitor's language.

import { test } from 'node:test';

import { visit } from './browser.ts';
import { dayIn, newCinema, newShow } from './fixtures.ts';

test('an American sees the formats of a German cinema', async () => {
  const page = await visit(`/shows/${await newShow()}`, { locale: 'en-US' });
  await page.getByText(/^\w+day,? \d+ \w+, (19|20):00$/).waitFor();
  await page.locator('.legend').getByText('12,50 €').waitFor();
});

test('a German sees the formats of an American cinema', async () => {
  // Phoenix has no daylight saving time.
  const cinema = await newCinema('Rialto', undefined, { time_zone: 'America/Phoenix', currency: 'USD' });
  await newShow({ cinema, start: `${dayIn(2)}T21:00:00Z` });
  const page = await visit(`/cinemas/${cinema.id}`, { locale: 'de-DE' });
  await page.getByRole('link', { name: /^2:00\sPM/ }).click();
  await page.getByText(/^(\w+tag|Mittwoch), \d+\. \S+, 2:00\sPM$/).waitFor();
  await page.locator('.legend').getByText('$12.50').waitFor();
});
