import assert from 'node:assert/strict';
import { test } from 'node:test';

import type { Show } from '../../src/api/types.ts';
import { contains, matches, optionsOf } from '../../src/customer/browse/filters.ts';
import { byDay, groupShows, isComingSoon, roomOf, stripOf } from '../../src/customer/browse/schedule.ts';
import { usernameFor } from '../../src/customer/sign-in/username.ts';
import { titleLines } from '../../src/ui/poster/title.ts';

const show = (id: string, starts_at: string, business_date: string, more: Partial<Show> = {}) =>
  ({ id, starts_at, business_date, status: 'scheduled', time_zone: 'Europe/Berlin', movie_id: 'm', ...more }) as Show;

test('shows are listed by business day, without those that began or were canceled', () => {
  const now = Date.parse('2026-11-20T18:00:00Z');
  const days = byDay(
    [
      show('late', '2026-11-21T00:30:00Z', '2026-11-20'),
      show('begun', '2026-11-20T17:00:00Z', '2026-11-20'),
      show('off', '2026-11-20T20:00:00Z', '2026-11-20', { status: 'canceled' }),
      show('next', '2026-11-21T18:00:00Z', '2026-11-21'),
    ],
    now,
  );
  assert.deepEqual(
    days.map(({ day, today, shows }) => [day, today, shows.map(({ id }) => id)]),
    [
      ['2026-11-20', '2026-11-20', ['late']],
      ['2026-11-21', '2026-11-20', ['next']],
    ],
  );
});

test('after midnight the last shows of the evening are separate from today’s', () => {
  const shows = [
    show('late', '2026-11-21T00:30:00Z', '2026-11-20'),
    show('evening', '2026-11-21T19:00:00Z', '2026-11-21'),
  ];
  const days = byDay(shows, Date.parse('2026-11-20T23:30:00Z'));
  assert.deepEqual(
    days.map(({ day, today }) => [day, today]),
    [
      ['2026-11-20', '2026-11-21'],
      ['2026-11-21', '2026-11-21'],
    ],
  );
});

test('films are ordered by their first show', () => {
  const groups = groupShows(
    [show('2', '2026-11-20T20:00:00Z', ''), show('1', '2026-11-20T19:00:00Z', '', { movie_id: 'n' })],
    'movie_id',
  );
  assert.deepEqual(
    groups.map(([first]) => first!.id),
    ['1', '2'],
  );
});

test('the strip has tonight, fourteen days, and later days with shows', () => {
  const today = '2026-12-28';
  const strip = stripOf(
    ['2026-12-27', '2026-12-30', '2027-03-01'].map(day => ({ day, today, shows: [] })),
    today,
  );
  assert.deepEqual(
    [strip.length, ...strip.slice(0, 2), ...strip.slice(-2)],
    [16, '2026-12-27', today, '2027-01-10', '2027-03-01'],
  );
});

test('a film is coming soon before its release, or without a show in the next seven days', () => {
  const isSoon = (day: string, released?: string) => isComingSoon(show('', '', day), '2026-12-28', released);
  assert.deepEqual(
    [isSoon('2027-01-03'), isSoon('2027-01-04'), isSoon('2026-12-31', '2026-12-31')],
    [false, true, true],
  );
});

test('filters combine, and offer what the shows have', () => {
  const night = show('', '', '2026-11-20', {
    starts_at_local: '2026-11-21T00:30:00+01:00',
    format: '3d',
    attributes: ['3d', 'captions'],
    subtitle_language: 'de',
    hall_id: 'h',
    prices: [],
  });
  const known = { halls: new Map([['h', ['recliners', 'step_free']]]) };
  assert.deepEqual(optionsOf('version', [night], known), ['3d', 'subtitles.de']);
  assert.deepEqual(optionsOf('access', [night], known), ['captions', 'step_free']);
  assert.ok(matches(night, { time: 'late', version: 'subtitles.de' }, known));
  assert.ok(!matches(night, { time: 'morning', version: 'subtitles.de' }, known));
  assert.ok(contains('Amélie', ' AMEL'));
});

test('room', () => {
  const room = (free: number) => roomOf({ availability: { free, total: 100 } } as Show);
  assert.deepEqual([0, 9, 10].map(room), ['none', 'few', 'plenty']);
});

test('titles of any length fit on a poster', () => {
  assert.deepEqual(titleLines('The Dark Knight', 264).lines, ['THE', 'DARK', 'KNIGHT']);
  for (const title of [
    'Up',
    'I Still Know What You Did Last Summer',
    'Dr. Strangelove or: How I Learned to Stop Worrying and Love the Bomb',
  ]) {
    const { lines, size } = titleLines(title, 264);
    assert.ok(lines.length <= 4 && size >= 15 && size <= 58, title);
    assert.equal(lines.join(' '), title.toUpperCase());
  }
});

test('a username is made from any address', () => {
  assert.equal(usernameFor('Ann.Müller@example.org', 0), 'Ann.Muller');
  for (const username of [
    usernameFor('a@example.org', 0),
    usernameFor('ann@example.org', 1),
    usernameFor('李@example.org', 0),
  ]) {
    assert.match(username, /^[\w.-]{3,32}$/);
  }
});
