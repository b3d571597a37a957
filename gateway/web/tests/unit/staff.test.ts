import assert from 'node:assert/strict';
import { test } from 'node:test';

import type { SeatType, ShowTakings } from '../../src/api/types.ts';
import { likelyAmounts, parseAmount } from '../../src/staff/frame/amounts.ts';
import { addDays, dayBounds, instantAt, localTime } from '../../src/staff/frame/days.ts';
import { covers } from '../../src/staff/frame/grants.ts';
import { csv } from '../../src/staff/reports/csv.ts';
import { sumsBy, sumsByDay } from '../../src/staff/reports/takings.ts';
import { pricesOf } from '../../src/staff/prices/price-table.ts';

test('a role covers the cinemas of its region, its company, or its one cinema while the company has it', () => {
  const rex = { id: 'rex', region: 'eu', company_id: 'ours' };
  const cinemas = [rex, { ...rex, id: 'lux', region: 'us' }, { ...rex, id: 'odeon', company_id: 'theirs' }];
  const covered = (scope: object) =>
    cinemas.flatMap(cinema => (covers({ role: 'employee', ...scope }, cinema) ? cinema.id : [])).join();
  assert.equal(covered({}), 'rex,lux,odeon');
  assert.equal(covered({ region: 'eu' }), 'rex,odeon');
  assert.equal(covered({ company_id: 'ours' }), 'rex,lux');
  assert.equal(covered({ company_id: 'ours', cinema_id: 'lux' }), 'lux');
  assert.equal(covered({ company_id: 'ours', cinema_id: 'odeon' }), '');
});

test('local times become instants, also on days when clocks change', () => {
  assert.equal(instantAt('Europe/Berlin', '2026-12-18', '20:15'), '2026-12-18T19:15:00.000Z');
  assert.equal(instantAt('America/New_York', '2026-07-01', '00:30'), '2026-07-01T04:30:00.000Z');
  // 02:30 does not exist on this day.
  assert.equal(instantAt('Europe/Berlin', '2026-03-29', '02:30'), '2026-03-29T01:30:00.000Z');
  assert.equal(localTime('Asia/Tokyo', '2026-12-31T15:00:00Z'), '2027-01-01T00:00:00');
  const { from, to } = dayBounds('Europe/Berlin', '2026-03-28');
  assert.equal(Date.parse(to) - Date.parse(from), 23 * 3_600_000);
  assert.equal(addDays('2026-12-31', 1), '2027-01-01');
});

test('amounts are read as people type them', () => {
  const cases: [string, string, number | undefined][] = [
    ['45', 'EUR', 4500],
    ['45,5', 'EUR', 4550],
    ['1.045,50', 'EUR', 104550],
    ['1,045.50', 'USD', 104550],
    ['1 045', 'EUR', 104500],
    ['1.500', 'JPY', 1500],
    ['45.505', 'EUR', 4550500],
    ['4500', 'JPY', 4500],
    ['4.5', 'JPY', undefined],
    ['', 'EUR', undefined],
    ['-5', 'EUR', undefined],
    ['abc', 'EUR', undefined],
  ];
  for (const [text, currency, amount] of cases) assert.equal(parseAmount(text, currency), amount, text);
  assert.deepEqual(likelyAmounts(4500), [5000, 6000, 10000]);
  assert.deepEqual(likelyAmounts(0), []);
});

const money = (amount: number) => ({ amount, currency: 'EUR' });
const takings = (more: Partial<ShowTakings>) =>
  ({
    business_date: '2026-12-17',
    movie_id: 'm1',
    tickets: 2,
    cash: money(3000),
    card: money(0),
    terminal: money(0),
    online: money(0),
    refunded: money(1000),
    total: money(2000),
    ...more,
  }) as ShowTakings;

test('takings add up by day and by film', () => {
  const items = [takings({}), takings({ movie_id: 'm2' }), takings({ business_date: '2026-12-18' })];
  const days = sumsByDay(items, '2026-12-16', '2026-12-18');
  assert.deepEqual(
    days.map(({ key, cash, total, tickets }) => [key, cash, total, tickets]),
    [
      ['2026-12-16', 0, 0, 0],
      ['2026-12-17', 6000, 4000, 4],
      ['2026-12-18', 3000, 2000, 2],
    ],
  );
  assert.deepEqual(
    sumsBy(items, item => item.movie_id).map(({ refunded }) => refunded),
    [2000, 1000],
  );
});

test('proposed prices cover the types of all halls', () => {
  const price = (seat_type: SeatType, amount: number) => ({ seat_type, category: 'adult', amount: money(amount) });
  const { categories, amounts } = pricesOf([
    { prices: [price('standard', 1000)] },
    { prices: [price('standard', 900), price('vip', 2050)] },
  ]);
  assert.deepEqual([categories, amounts], [['adult'], { 'standard adult': '10.00', 'vip adult': '20.50' }]);
  assert.deepEqual(pricesOf([]).categories, ['adult', 'child']);
});

test('CSV quotes all texts and contains no formulas', () => {
  assert.equal(csv([['a,b', 'say "hi"', '=1+1', -5]]), '\ufeff"a,b","say ""hi""","\'=1+1",-5\r\n');
  assert.equal(csv([['x;=3+3', 'x;=3+3;y']]), '\ufeff"x;=3+3","x;\'=3+3;y"\r\n');
});
