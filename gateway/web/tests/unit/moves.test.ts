import assert from 'node:assert/strict';
import { test } from 'node:test';

import type { SeatType } from '../../src/api/types.ts';
import { planMoves } from '../../src/customer/reservation/moves.ts';

const price = (seat_type: SeatType, category: string, amount: number) => ({
  seat_type,
  category,
  amount: { amount, currency: 'EUR' },
});
const prices = [
  price('standard', 'adult', 1000),
  price('standard', 'child', 700),
  price('accessible', 'adult', 1000),
  price('premium', 'adult', 1500),
];
const place = (seat: string, type: SeatType = 'standard') => ({ seat, type });
const booked = [
  { ...place('A1'), category: 'adult' },
  { ...place('A2'), category: 'child' },
];

test('seats that stay chosen are not moved', () => {
  assert.deepEqual(planMoves(prices, booked, [place('A2'), place('A3')]), [{ from: 'A1', to: 'A3' }]);
});

test('each ticket gets a seat with the same price in its category', () => {
  assert.deepEqual(planMoves(prices, booked, [place('B1'), place('B2', 'accessible')]), [
    { from: 'A2', to: 'B1' },
    { from: 'A1', to: 'B2' },
  ]);
  assert.equal(planMoves(prices, booked, [place('A2'), place('C1', 'premium')]), undefined);
});
