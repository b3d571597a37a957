import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';

import { blocksOf } from '../../src/customer/legal/blocks.ts';
import { accentOf, BACKGROUNDS, contrast, propertiesOf } from '../../src/staff/shop/colours.ts';
import { choiceIn, compared, daysOf, faultOf, queryOf } from '../../src/staff/reports/periods.ts';
import { seatsOf } from '../../src/staff/reports/seats.ts';
import type { ShowOccupancy } from '../../src/staff/reports/types.ts';

const days = (from: string, to: string) => ({ from: `2026-${from}`, to: `2026-${to}` });

test('the cinema week begins on the cinema’s day, and is compared with the same weekdays', () => {
  const sunday = '2026-10-25';
  assert.deepEqual(daysOf('week', sunday, 4), days('10-22', '10-25'));
  assert.deepEqual(daysOf('week', sunday, 1), days('10-19', '10-25'));
  assert.deepEqual(daysOf('week', sunday, 7), days('10-25', '10-25'));
  assert.deepEqual(daysOf('last-week', sunday, 4), days('10-15', '10-21'));
  assert.deepEqual(daysOf('yesterday', '2026-11-01', 4), days('10-31', '10-31'));
  assert.deepEqual(compared(days('10-22', '10-25'), 'before', 'week'), days('10-15', '10-18'));
  assert.deepEqual(compared(days('10-22', '10-25'), 'before'), days('10-18', '10-21'));
  assert.deepEqual(compared(days('10-22', '10-22'), 'year'), { from: '2025-10-23', to: '2025-10-23' });
});

test('an address names a valid period, or the last seven days', () => {
  const choice = { period: days('01-01', '03-31'), comparison: 'year' } as const;
  assert.deepEqual(choiceIn(queryOf(choice)), choice);
  for (const query of ['period=x', 'from=2026-02-30&to=2026-03-05', 'from=2026-13-01&to=2026-13-02']) {
    assert.equal(choiceIn(new URLSearchParams(query)).period, '7', query);
  }
  assert.equal(faultOf(days('03-02', '03-01')), 'order');
  assert.equal(faultOf({ from: '2025-01-01', to: '2026-01-02' }), 'length');
});

test('occupancy weighs a show by its seats', () => {
  const shows = [
    { seats: 10, sold: 10 },
    { seats: 90, sold: 0 },
  ] as ShowOccupancy[];
  assert.deepEqual([seatsOf(shows).share, seatsOf([]).share], [0.1, undefined]);
});

test('every colour of a shop is readable in both schemes', () => {
  assert.equal(contrast('#767676', '#ffffff').toFixed(2), '4.54');
  const styles = readFileSync(new URL('../../src/ui/base.css', import.meta.url), 'utf8');
  const [ground, panel] = ['ground', 'panel'].map(name =>
    new RegExp(`--${name}: light-dark\\((.+), (.+)\\)`).exec(styles)!,
  );
  assert.deepEqual(BACKGROUNDS, { light: ground![1], dark: panel![2] });
  for (let short = 0; short < 0x1000; short++) {
    const colour = `#${short.toString(16).padStart(3, '0').replace(/./g, '$&$&')}`;
    for (const scheme of ['light', 'dark'] as const) {
      const { accent, on, hover } = accentOf(colour, scheme);
      const isReadable = Math.min(contrast(accent, on), contrast(hover, on)) >= 4.5;
      assert.ok(isReadable && contrast(accent, BACKGROUNDS[scheme]) >= 3, `${colour} ${scheme}`);
    }
  }
  assert.equal(accentOf('#0b6e4f', 'light').accent, '#0b6e4f');
  assert.deepEqual(propertiesOf('red; background: url(x)'), {});
});

test('a legal text has headings and paragraphs, and no other markup', () => {
  assert.deepEqual(
    blocksOf('# Tickets\nOne\n<b>two</b> #3\n \n\nFour\n# Refunds').map(({ isHeading, text }) => [isHeading, text]),
    [
      [true, 'Tickets'],
      [false, 'One\n<b>two</b> #3'],
      [false, 'Four'],
      [true, 'Refunds'],
    ],
  );
});
