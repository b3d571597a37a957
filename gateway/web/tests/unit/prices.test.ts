import assert from 'node:assert/strict';
import { test } from 'node:test';

import type { Fee, Price } from '../../src/api/types.ts';
import { pricingOf } from '../../src/order/pricing.ts';
import { cardOf, draftOf } from '../../src/staff/prices/draft.ts';
import { periods, ruleAt } from '../../src/staff/prices/matching.ts';

const usd = (amount: number) => ({ amount, currency: 'USD' });
const fee: Fee = {
  code: 'web',
  label: 'Web',
  amount: usd(150),
  per: 'ticket',
  channels: ['online'],
  refundable: false,
  tax_ppm: 88_750,
};

test('a night belongs to the day before, and the first matching rule applies', () => {
  const rules = [
    { name: 'late', weekdays: [6], times: { from: '22:00', until: '03:00' } },
    { name: 'evening', times: { from: '17:00', until: '06:00' } },
  ];
  assert.equal(ruleAt(rules, '2027-03-28T01:00', '2d')?.name, 'late');
  assert.equal(ruleAt(rules, '2027-03-27T01:00', '2d')?.name, 'evening');
  const saturday = periods(rules, '2027-03-27', '2d').map(({ from, rule }) => `${from} ${rule?.name ?? 'none'}`);
  assert.deepEqual(saturday, ['06:00 none', '17:00 evening', '22:00 late', '03:00 evening']);
});

test('the first total has the fees of its channel, none for free tickets, and tax rounded once', () => {
  const prices: Price[] = [
    { seat_type: 'standard', category: 'adult', amount: usd(1005) },
    { seat_type: 'standard', category: 'baby', amount: usd(0) },
  ];
  const fees: Fee[] = [fee, { ...fee, per: 'order', amount: usd(50), tax_ppm: 0 }];
  const show = { prices, terms: { prices_exclude_tax: true, ticket_tax_ppm: 88_750, fees } };
  const seats = ['adult', 'adult', 'baby'].map(category => ({ seat: { type: 'standard' as const }, category }));
  const online = pricingOf(show, 'online');
  assert.deepEqual(
    online.prices.map(({ amount }) => amount),
    [usd(1155), usd(0)],
  );
  assert.deepEqual(online.total(seats), usd(2310 + 205 + 50));
  assert.deepEqual(online.total(seats.slice(2)), usd(0));
  assert.deepEqual(pricingOf(show, 'counter').total(seats), usd(2010 + 178));
});

test('the editor keeps rules and fees as they are, and gives new entries unique codes', () => {
  const rules = [
    { name: 'All', weekdays: [1], prices: [{ seat_type: 'standard' as const, category: 'adult', amount: 1005 }] },
  ];
  const draft = draftOf({ version: 1, currency: 'USD', rules, terms: { fees: [fee] } });
  for (const label of ['Adult', 'Schüler', '学生']) draft.categories.push({ key: label, label, proof: '', most: '' });
  const card = cardOf(draft, 'USD');
  assert.deepEqual([card.rules, card.terms.fees], [rules, [fee]]);
  assert.deepEqual(
    card.terms.categories?.map(({ code }) => code),
    ['adult', 'adult_2', 'schuler', 'category'],
  );
});
