import assert from 'node:assert/strict';
import { test } from 'node:test';

import { announcedMinutes, deadline, minutesAndSeconds } from '../../src/ui/deadline.ts';
import { businessDay, dayName } from '../../src/ui/business-day.ts';
import { runtime } from '../../src/ui/runtime.ts';
import { clockTime, shortDate } from '../../src/ui/time.ts';

test('a time is the cinema’s, wherever the device is', () => {
  assert.match(clockTime('2026-11-21T20:15:00+09:00'), /(20|8):15/);
});

test('the clock and the order of a date are those of the cinema’s country, and a time does not wrap', () => {
  const at = '2026-11-21T20:15:00Z';
  const written = (currency: string) => `${shortDate(at, currency)} ${clockTime(at, currency)}`;
  assert.equal(written('USD'), 'Nov 21, 2026 8:15\u00a0PM');
  assert.equal(written('AUD'), '21 Nov 2026 8:15\u00a0pm');
  assert.equal(written('JPY'), 'Nov 21, 2026 20:15');
  for (const currency of ['EUR', 'PLN', 'BRL']) assert.equal(written(currency), '21 Nov 2026 20:15');
});

test('a day begins at six in the morning, in the cinema’s zone', () => {
  const at = Date.parse('2026-11-21T03:00:00Z');
  assert.equal(businessDay('Europe/Berlin', at), '2026-11-20');
  assert.equal(businessDay('Asia/Tokyo', at), '2026-11-21');
  // Clocks change at two or three o'clock on these days.
  const berlin = (time: string) => businessDay('Europe/Berlin', Date.parse(time));
  assert.deepEqual([berlin('2026-03-29T05:59+02:00'), berlin('2026-03-29T06:00+02:00')], ['2026-03-28', '2026-03-29']);
  assert.deepEqual([berlin('2026-10-25T05:59+01:00'), berlin('2026-10-25T06:00+01:00')], ['2026-10-24', '2026-10-25']);
});

test('today and tomorrow are named, other days have their weekday', () => {
  const names = ['2026-11-20', '2026-11-21', '2026-11-22'].map(day => dayName(day, '2026-11-20').name);
  assert.deepEqual(names, ['Today', 'Tomorrow', 'Sunday']);
});

test('runtimes', () => assert.deepEqual([45, 120, 152].map(runtime), ['45 min', '2 h', '2 h 32 min']));

test('a deadline counts from the request, not from the answer', () => {
  assert.equal(deadline(600, performance.now() - 20_000).secondsLeft(), 580);
  assert.equal(deadline(5, performance.now() - 20_000).secondsLeft(), 0);
  assert.equal(minutesAndSeconds(65), '1:05');
  assert.equal(minutesAndSeconds(7265), '2:01:05');
});

test('5, 2 and 1 minutes are announced once, also when a timer was late', () => {
  assert.deepEqual(
    [
      [301, 300],
      [300, 299],
      [130, 110],
      [70, 59],
      [50, 49],
    ].map(([a, b]) => announcedMinutes(a!, b!)),
    [5, 0, 2, 1, 0],
  );
});
