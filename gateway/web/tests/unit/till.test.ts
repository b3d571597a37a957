import assert from 'node:assert/strict';
import { test } from 'node:test';

import type { Show } from '../../src/api/types.ts';
import { createHall } from '../../src/seat-map/seats.ts';
import { EMPTY, orderOf, withItem, withLine, withoutLast, withoutTicket } from '../../src/staff/till/draft.ts';
import { touch } from '../../src/staff/till/seating.ts';

test('a removed ticket leaves no gap in a group, and an empty line leaves the basket', () => {
  const show = { id: 'shw_1' } as Show;
  const tickets = ['adult', 'child', 'adult'].map(category => ({ category }));
  const draft = withoutTicket(withLine(EMPTY, { show, tickets, seats: ['A1', 'A2', 'A3'] }), show, 'child');
  const seats = ['A1', 'A2'].map(seat => ({ seat, category: 'adult' }));
  assert.deepEqual(orderOf(draft).tickets, [{ show_id: 'shw_1', seats }]);
  assert.deepEqual(withoutLast(withItem(draft, { code: 'cola', label: 'Cola' }, 1)), draft);
  assert.deepEqual(withoutLast(withoutLast(draft)), EMPTY);
});

test('a touch moves a whole group, but not across an aisle or a taken seat', () => {
  // An aisle follows A4, and A7 is taken.
  const hall = createHall(
    [1, 2, 3, 4, 5, 6, 7, 8].map(n => ({ seat: `A${n}`, row: 'A', type: 'standard', x: n > 4 ? n + 1 : n, y: 0 })),
  );
  const seat = (name: string) => hall.byName.get(name)!;
  const after = (chosen: string, touched: string) =>
    touch(hall, chosen.split(' ').map(seat), 3, seat(touched), ({ name }) => name !== 'A7')
      .map(({ name }) => name)
      .join(' ');
  assert.equal(after('A1 A2 A3', 'A4'), 'A2 A3 A4');
  assert.equal(after('A1 A2 A3', 'A5'), 'A5 A6');
  assert.equal(after('A5 A6', 'A8'), 'A5 A6 A8');
  assert.equal(after('A1 A2 A3', 'A2'), 'A1 A3');
  assert.equal(after('A1 A2 A3', 'A7'), 'A1 A2 A3');
});
