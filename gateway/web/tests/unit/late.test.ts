import assert from 'node:assert/strict';
import { test } from 'node:test';

import type { Show } from '../../src/api/types.ts';
import { byDay } from '../../src/customer/browse/schedule.ts';
import { pagesOf } from '../../src/foyer/board.ts';
import { counterDeadline } from '../../src/ui/sale.ts';

const NOW = Date.parse('2026-11-20T18:00:00Z');
const at = (minutes: number) => NOW + minutes * 60_000;
const show = (id: string, start: number, more: Partial<Show> = {}) =>
  ({
    id,
    starts_at: new Date(at(start)).toISOString(),
    ends_at: new Date(at(start + 100)).toISOString(),
    business_date: '2026-11-20',
    status: 'scheduled',
    time_zone: 'UTC',
    advertising_min: 0,
    ...more,
  }) as Show;
const ids = (shows: Show[]) => shows.map(({ id }) => id).join(' ');

test('the programme keeps a show while it is sold online', () => {
  const shows = [
    show('begun', -5),
    show('open', -5, { sale_ends_min: { online: 10 } }),
    show('late', -5, { delay_min: 6 }),
  ];
  assert.equal(ids(byDay(shows, NOW)[0]!.shows), 'open late');
});

test('unpaid seats wait until before the delayed start, and not beyond the counter’s sale', () => {
  assert.equal(counterDeadline(show('a', 60, { delay_min: 10 })), at(40));
  assert.equal(counterDeadline(show('a', 60, { sale_ends_min: { counter: -45 } })), at(15));
});

test('the foyer lists one day by the real starts, on two pages at most', () => {
  const shows = [
    show('late', -30, { delay_min: 45 }),
    show('ads', -20, { advertising_min: 10 }),
    show('gone', -15),
    show('next', 10),
    show('tomorrow', 1200, { business_date: '2026-11-21' }),
  ];
  assert.deepEqual(pagesOf(shows, NOW, 2).map(ids), ['ads next', 'late']);
  assert.deepEqual(pagesOf(shows, NOW, 1).map(ids), ['ads', 'next']);
  assert.deepEqual(pagesOf(shows, at(30), 2).map(ids), ['tomorrow']);
  assert.deepEqual(pagesOf([], NOW, 2), []);
});
