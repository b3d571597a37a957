import assert from 'node:assert/strict';
import { test } from 'node:test';

import type { Show } from '../../src/api/types.ts';
import { fromLastWeek, moved, nextStart, repeated, withFilm, withRoom } from '../../src/staff/planner/edits.ts';
import { type Facts, factsOf, type Hall, newFacts } from '../../src/staff/planner/facts.ts';
import { placeOf, scaleOf } from '../../src/staff/planner/layout.ts';
import {
  added,
  changed,
  isOpen,
  itemsOf,
  overlapping,
  type Plan,
  rebased,
  removed,
} from '../../src/staff/planner/plan.ts';
import { doneOf, isListed, publicationOf, ticketsOf } from '../../src/staff/planner/publication.ts';
import { daysOn, shifted, slotOf, weekOf } from '../../src/staff/planner/week.ts';
import { fromField, toField } from '../../src/staff/frame/days.ts';

const zone = 'Europe/Berlin';
const hall = (id: string, more: Partial<Hall> = {}) =>
  ({ id, cleaning_min: 20, free_seating: false, retired: false, ...more }) as Hall;
const halls = [hall('one'), hall('two', { cleaning_min: 10, free_seating: true }), hall('old', { retired: true })];
const setting = { zone, halls, now: Date.parse('2027-03-01T00:00Z') };
const other = { id: 'other', title: 'Other', length: 130 };

/** It occupies its hall for two hours. */
const show = (id: string, local: string, more: Partial<Show> = {}) =>
  ({
    ...{ id, movie_id: 'film', title: 'Film', runtime_min: 90, hall_id: 'one', starts_at: fromField(zone, local) },
    ...{ advertising_min: 10, interval_min: 0, cleaning_min: 20, attributes: [], visibility: 'public', revision: 3 },
    ...{ status: 'scheduled', prices_from_card: true, availability: { sold: 0, held: 0 } },
    ...more,
  }) as Show;
const sold = (tickets: number) => ({ availability: { sold: tickets, held: 0 } }) as Partial<Show>;
const startsOf = (all: Facts[]) => all.map(({ starts_at }) => toField(zone, starts_at));
const board = (shows: Show[], plan: Plan = {}) => itemsOf(zone, shows, plan);

test('a week begins on the day that the cinema has chosen, and the night belongs to the evening', () => {
  assert.deepEqual(
    [weekOf('2027-03-24'), weekOf('2027-03-24', 4), weekOf('2027-03-25', 4)],
    ['2027-03-22', '2027-03-18', '2027-03-25'],
  );
  assert.deepEqual(slotOf(zone, '2027-03-25T00:00Z'), { day: '2027-03-24', minute: 25 * 60 });
  assert.deepEqual(daysOn([5, 7], '2027-03-25', '2027-04-02'), ['2027-03-26', '2027-03-28', '2027-04-02']);
});

test('times stay the same by the clock when the clocks change', () => {
  const later = (local: string) => toField(zone, shifted(zone, fromField(zone, local), 7));
  assert.equal(later('2027-03-21T20:00'), '2027-03-28T20:00');
  assert.equal(later('2027-10-24T20:00'), '2027-10-31T20:00');
  assert.equal(later('2027-03-21T02:30'), '2027-03-28T03:30', 'the clocks skip this time');
  const twice = '2027-10-31T00:30:00.000Z';
  assert.equal(shifted(zone, twice, 0, 0), twice);
});

test('last week is copied once, without what is canceled, private, past or in a retired hall', () => {
  const shows = [
    show('earlier', '2027-03-17T20:00'),
    show('past', '2027-03-18T14:00'),
    show('a', '2027-03-21T20:00', { on_sale_at: fromField(zone, '2027-03-21T10:00') }),
    show('night', '2027-03-25T01:00'),
    show('canceled', '2027-03-22T20:00', { status: 'canceled' }),
    show('private', '2027-03-23T20:00', { visibility: 'private' }),
    show('retired', '2027-03-23T20:00', { hall_id: 'old' }),
  ];
  const thursday = { ...setting, now: Date.parse(fromField(zone, '2027-03-25T15:00')) };
  const copies = fromLastWeek(thursday, board(shows), '2027-03-25');
  assert.deepEqual(startsOf(copies), ['2027-03-28T20:00', '2027-04-01T01:00']);
  assert.equal(toField(zone, copies[0]!.on_sale_at!), '2027-03-28T10:00');
  const plan = added(
    {},
    copies.map((facts, index) => [`new ${index}`, facts]),
  );
  assert.deepEqual(fromLastWeek(thursday, board(shows, plan), '2027-03-25'), []);
});

test('a show is repeated on other days', () => {
  const items = board([show('a', '2027-03-26T20:00'), show('b', '2027-03-27T20:00')]);
  const copies = repeated(setting, items, [items[0]!.facts], ['2027-03-25', '2027-03-26', '2027-03-27', '2027-03-28']);
  assert.deepEqual(startsOf(copies), ['2027-03-25T20:00', '2027-03-28T20:00']);
});

test('all selected shows move or none, and one that is moved back is no change', () => {
  const shows = [show('a', '2027-03-02T20:00'), show('b', '2027-03-09T20:00', { cleaning_min: 45 })];
  const plan = moved(setting, {}, board(shows), { minutes: 15, days: 1, halls: 1 })!;
  const after = board(shows, plan).map(({ facts }) => facts);
  assert.deepEqual(startsOf(after), ['2027-03-03T20:15', '2027-03-10T20:15']);
  assert.deepEqual(
    after.map(facts => [facts.hall_id, facts.cleaning_min, facts.free_seating]),
    [
      ['two', 10, true],
      ['two', 45, true],
    ],
  );
  assert.deepEqual(moved(setting, plan, board(shows, plan), { minutes: -15, days: -1, halls: 'one' }), {});
  for (const by of [{ days: -2 }, { halls: -1 }, { halls: 2 }])
    assert.equal(moved(setting, {}, board(shows), by), undefined);
});

test('a show that has begun or is canceled cannot be changed, but a new one can', () => {
  const shows = [show('begun', '2027-02-28T20:00'), show('canceled', '2027-03-02T20:00', { status: 'canceled' })];
  const plan = added({}, [['new', factsOf(show('', '2027-02-27T20:00'))]]);
  assert.deepEqual(
    board(shows, plan).flatMap(item => (isOpen(item, setting.now) ? item.id : [])),
    ['new'],
  );
});

test('a longer film overlaps with the next shows, which then start as much later as they must', () => {
  const shows = ['14:00', '16:00', '18:20', '22:00'].map(time => show(time, `2027-03-02T${time}`));
  assert.equal(overlapping(board(shows)).size, 0);
  const longer = withFilm({}, board(shows).slice(0, 1), { ...other, length: 128 }, null);
  const early = overlapping(board(shows, longer));
  assert.deepEqual([...early], ['16:00']);
  const items = board(shows, withRoom(setting, longer, board(shows, longer), early));
  assert.deepEqual(
    startsOf(items.map(({ facts }) => facts)).map(local => local.slice(11)),
    ['14:00', '16:40', '18:40', '22:00'],
  );
  assert.equal(overlapping(board(shows, removed(longer, board(shows).slice(1, 2), 'why'))).size, 0);
});

test('a show with bookings keeps its film', () => {
  const shows = [show('a', '2027-03-02T14:00', sold(1)), show('b', '2027-03-02T20:00')];
  assert.deepEqual(Object.keys(withFilm({}, board(shows), other, null)), ['b']);
});

test('the next show starts when the hall is free, or in the evening', () => {
  const next = (shows: Show[], day = '2027-03-02', now = setting.now) =>
    toField(zone, nextStart({ ...setting, now }, board(shows), day));
  assert.equal(next([show('a', '2027-03-02T14:02')]), '2027-03-02T16:05');
  assert.equal(next([]), '2027-03-02T20:00');
  assert.equal(next([], '2027-03-02', Date.parse('2027-03-02T20:01Z')), '2027-03-02T21:35');
});

test('a publication has only what differs, with the revision at which the change began', () => {
  const shows = [show('a', '2027-03-02T14:00', sold(2)), show('b', '2027-03-02T17:00', sold(5))];
  const [a, b] = board(shows);
  let plan = changed({}, [a!], ({ facts }) => ({ ...facts, note: 'Talk' }));
  // A colleague's change arrives, and then the show is moved here.
  const theirs = show('a', '2027-03-02T14:00', { ...sold(2), revision: 4, attributes: ['3d'] });
  plan = moved(setting, plan, board([theirs], plan), { minutes: 5 })!;
  plan = added(removed(plan, [b!], 'why'), [['new', newFacts({}, halls[0]!, other, b!.facts.starts_at)]]);

  const publication = publicationOf(plan);
  const { create, change, cancel } = publication.body;
  assert.deepEqual(change, [{ id: 'a', set: { starts_at: '2027-03-02T13:05:00.000Z', note: 'Talk', if_revision: 3 } }]);
  assert.deepEqual(cancel, [{ id: 'b', if_revision: 3, reason: 'why' }]);
  assert.deepEqual(
    create!.map(({ movie_id, prices }) => [movie_id, prices]),
    [['other', null]],
  );
  assert.deepEqual(ticketsOf(plan, shows), { notified: 2, refunded: 5 });

  const merged = rebased(plan, theirs).a!;
  assert.deepEqual([merged.was!.revision, merged.facts.attributes, merged.facts.note], [4, ['3d'], 'Talk']);
  assert.equal(rebased(plan, { ...theirs, status: 'canceled' }).a, undefined);

  const outcome = { conflicts: [], created: ['c'], changed: [], canceled: ['b'] };
  assert.deepEqual(doneOf(publication, outcome), ['new', 'b']);
  const listed = (all: Show[]) => isListed(plan, outcome, all, { from: '2027-03-01', to: '2027-03-08' });
  const [created, canceled] = [
    { ...shows[1]!, id: 'c' },
    { ...shows[1]!, revision: 4 },
  ];
  assert.deepEqual(
    [listed([canceled]), listed([...shows, created]), listed([canceled, created])],
    [false, false, true],
  );
});

test('the board has room for every show with its advertising and cleaning', () => {
  const items = board([show('a', '2027-03-02T09:30'), show('b', '2027-03-03T02:30')]);
  const scale = scaleOf(items);
  assert.deepEqual(scale, { from: 9 * 60, to: 29 * 60 });
  assert.deepEqual(Object.values(placeOf(scale, items[0]!.minute, items[0]!.facts)), [
    '2.50%',
    '10.00%',
    '83.33%',
    '10.00%',
  ]);
});
