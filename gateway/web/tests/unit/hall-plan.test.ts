import assert from 'node:assert/strict';
import { test } from 'node:test';

import { reduce } from '../../src/staff/hall/history.ts';
import type { SeatType } from '../../src/api/types.ts';
import * as plans from '../../src/staff/hall/plan.ts';

const names = (plan: plans.Plan) =>
  plans.layoutOf(plan).map(({ row, seats }) => `${row}:${seats.map(({ number }) => number).join(' ')}`);

test('layouts are read and written without a change, curved and staggered ones too', () => {
  const rows: plans.HallRow[] = [
    {
      row: 'A',
      seats: [
        { number: 1, type: 'standard', x: 1.5, y: 1.2 },
        { number: 2, type: 'vip', x: 2.5, y: 1 },
        { number: 3, type: 'standard', x: 4.5, y: 1.2 },
      ],
    },
    // An aisle between the rows.
    {
      row: 'B',
      seats: [
        { number: 1, type: 'accessible', x: 1, y: 3 },
        { number: 2, type: 'companion', x: 2, y: 3 },
      ],
    },
  ];
  const plan = plans.planOf(rows);
  assert.equal(plan.length, 3);
  const written = plans.layoutOf(plan);
  written.forEach(({ row, seats }, i) => {
    assert.equal(row, rows[i]!.row);
    seats.forEach((seat, j) => {
      const before = rows[i]!.seats[j]!;
      assert.equal(seat.type, before.type);
      assert.ok(Math.abs(seat.x - before.x) < 1e-9 && Math.abs(seat.y - before.y) < 1e-9, `${row}${seat.number}`);
    });
  });
});

test('a removed seat leaves the other numbers as they are, and gets its own back', () => {
  const plan = plans.newPlan(2, 4);
  const without = plans.paint(plan, 0, 1, undefined);
  assert.deepEqual(names(without), ['A:1 3 4', 'B:1 2 3 4']);
  assert.deepEqual(names(plans.paint(without, 0, 1, 'vip')), names(plan));
  assert.deepEqual(names(plans.renumberRow(without, 0, 'right')), ['A:3 2 1', 'B:1 2 3 4']);
  assert.equal(plans.paint(plan, 0, 1, 'standard'), plan);
});

test('rows and columns are inserted and removed', () => {
  const plan = plans.newPlan(2, 2);
  const wider = plans.insertColumn(plan, 1);
  assert.deepEqual(
    plans.layoutOf(wider)[0]!.seats.map(({ x }) => x),
    [1, 3],
  );
  assert.deepEqual(names(plans.insertRow(plan, 1, false)), ['A:1 2', 'C:1 2', 'B:1 2']);
  assert.deepEqual(names(plans.renameAll(plans.insertRow(plan, 1, false))), ['A:1 2', 'B:1 2', 'C:1 2']);
  const withAisle = plans.insertRow(plan, 1, true);
  assert.deepEqual(
    plans.layoutOf(withAisle).map(({ seats }) => seats[0]!.y),
    [1, 3],
  );
  assert.deepEqual(names(plans.removeRow(plan, 0)), ['B:1 2']);
  assert.equal(plans.letters(27), 'AB');
});

test('faults are those that the API refuses', () => {
  const kinds = (plan: plans.Plan) => plans.faultsOf(plan).map(({ kind }) => kind);
  const plan = plans.newPlan(2, 3);
  assert.deepEqual(kinds(plan), []);
  const alone = plans.paint(plan, 0, 0, 'companion');
  assert.deepEqual(kinds(alone), ['companion']);
  assert.deepEqual(kinds(plans.paint(alone, 0, 1, 'accessible')), []);
  assert.deepEqual(kinds(plans.renameRow(plan, 1, 'A ')), ['row-name', 'row-name']);
  for (const name of ['a', 'Ä', 'か', 'Balcony A', '12']) assert.deepEqual(kinds(plans.renameRow(plan, 1, name)), []);
  for (const name of ['', ' ', '-']) assert.deepEqual(kinds(plans.renameRow(plan, 1, name)), ['row-name']);
  assert.deepEqual(kinds(plans.paintRow(plans.paintRow(plan, 0, undefined), 1, undefined)), ['no-seats']);
});

test('a companion seat stands beside its wheelchair space, whatever their numbers are', () => {
  const row = (seats: [number | string, SeatType][]): plans.Plan =>
    plans.planOf([{ row: 'A', seats: seats.map(([number, type], x) => ({ number, type, x, y: 1 })) }]);
  const oddAndEven = row([
    [5, 'standard'],
    [3, 'companion'],
    [1, 'accessible'],
    [2, 'standard'],
    ['12a', 'standard'],
  ]);
  assert.deepEqual(plans.faultsOf(oddAndEven), []);
  assert.deepEqual(plans.faultsOf(plans.insertColumn(oddAndEven, 2)), [{ kind: 'companion', seat: 'A 3' }]);
  assert.deepEqual(names(plans.paint(plans.insertColumn(oddAndEven, 5), 0, 5, 'standard')), ['A:5 3 1 2 12a 6']);
});

test('a stroke is one step of undo, also if its first place does not change', () => {
  let state = { past: [] as string[], present: '', future: [] as string[] };
  for (const stroke of [['a'], ['', 'b', 'c']]) {
    stroke.forEach((added, i) => (state = reduce(state, { change: text => text + added, joins: i > 0 })));
  }
  assert.deepEqual([state.present, reduce(state, 'undo').present], ['abc', 'a']);
});
