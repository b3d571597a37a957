import assert from 'node:assert/strict';
import { test } from 'node:test';

import { likelyZone, parsePoint, usualCurrency } from '../../src/staff/cinemas/place.ts';
import { countryOptions } from '../../src/staff/frame/places.ts';
import { placesOf, rowsFor } from '../../src/staff/hall/places.ts';
import { layoutOf, newPlan } from '../../src/staff/hall/plan.ts';
import { money } from '../../src/ui/money.ts';
import { clockTime, setPageCurrency } from '../../src/ui/time.ts';

test('a position is read as people copy it, or not at all', () => {
  for (const typed of [
    '52.517, 13.389',
    ' 52.517,13.389',
    '52,517 13,389',
    '52,517, 13,389',
    '52,517; 13,389',
    '52.517° N, 13.389° E',
    'https://maps.example/place/Rex/@52.6,13.2,17z/data=!3d52.517!4d13.389',
    'https://maps.example/?mlat=52.517&mlon=13.389#map=17/52.6/13.2',
    'https://maps.example/#map=17/52.517/13.389',
    'geo:52.517,13.389',
  ]) {
    assert.deepEqual(parsePoint(typed), { latitude: 52.517, longitude: 13.389 }, typed);
  }
  assert.deepEqual(parsePoint('33.45° S, 70.66° W'), { latitude: -33.45, longitude: -70.66 });
  for (const typed of ['', 'Berlin', '52,517', '52,51', '91, 0', '0, 181', '1 2 3']) {
    assert.equal(parsePoint(typed), undefined, typed);
  }
});

test('a country proposes its currency, and a time zone only where that is no guess', () => {
  assert.deepEqual(['IE', 'PL', 'EC', 'AQ'].map(usualCurrency), ['EUR', 'PLN', 'USD', undefined]);
  const zones = ['America/Chicago', 'America/New_York'];
  assert.equal(likelyZone('US', zones, 'America/New_York'), 'America/New_York');
  assert.equal(likelyZone('US', zones, 'Europe/Paris'), '');
  assert.equal(likelyZone('FR', ['Europe/Paris'], 'UTC'), 'Europe/Paris');
});

test('the countries to choose from are the 250 that the API knows', () => {
  assert.equal(countryOptions().length, 250);
});

test('the numbers of a hall with free seating survive its layout, and a drawn one has none', () => {
  for (const counts of [
    { places: 1, wheelchairs: 0 },
    { places: 57, wheelchairs: 3 },
    { places: 4975, wheelchairs: 25 },
  ]) {
    assert.deepEqual(placesOf(rowsFor(counts)), counts);
  }
  assert.equal(placesOf(layoutOf(newPlan(8, 14))), undefined);
});

test('formats follow the country that a cinema states', () => {
  const price = () => money({ amount: 1250, currency: 'EUR' }).replace(/\s/g, ' ');
  setPageCurrency('EUR', 'IE');
  assert.equal(price(), '€12.50');
  setPageCurrency('EUR', 'FR');
  assert.equal(price(), '12,50 €');
  assert.equal(clockTime('2026-11-21T20:15:00', 'PL'), '20:15');
  setPageCurrency('EUR');
  setPageCurrency(undefined);
});
