import assert from 'node:assert/strict';
import { test } from 'node:test';

import type { Fee, Price, PriceCard, Terms } from '../../src/api/types.ts';
import { pricingOf } from '../../src/order/pricing.ts';
import { tiersText } from '../../src/order/tiers.ts';
import { cardOf, draftOf, withoutUnused } from '../../src/staff/prices/draft.ts';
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

test('a rule needs one of its formats and all of its attributes', () => {
  const rules = [
    { name: 'both', attributes: ['imax', 'Late night'] },
    { name: '3d', formats: ['3d' as const] },
    { name: '2d', formats: ['2d' as const] },
  ];
  const shows = [['3d', 'imax', 'late night'], ['imax', '3d'], ['relaxed'], ['2d', 'imax']];
  const names = shows.map(attributes => ruleAt(rules, '2027-03-28T20:00', attributes)?.name);
  assert.deepEqual(names, ['both', '3d', '2d', undefined]);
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
  const saved = { version: 1, currency: 'USD', rules, terms: { fees: [fee] } };
  const draft = draftOf(saved);
  for (const label of ['Adult', 'Schüler', '学生'])
    draft.categories.push({ key: label, label, proof: '', most: '', channels: [] });
  const card = withoutUnused(cardOf(draft, 'USD'), saved);
  assert.doesNotMatch(JSON.stringify(card), /taxes|tiers|cash|changes|"channels":\[\]/);
  assert.deepEqual([card.rules, card.terms.fees], [rules, [fee]]);
  assert.deepEqual(
    card.terms.categories?.map(({ code }) => code),
    ['adult', 'adult_2', 'schuler', 'category'],
  );
});

const taxes = [
  { label: 'GST', tax_ppm: 50_000 },
  { label: 'QST', tax_ppm: 99_750 },
];
const terms: Terms = {
  prices_exclude_tax: true,
  ticket_tax_ppm: 149_750,
  ticket_taxes: taxes,
  categories: [{ code: 'guest', label: 'Guest', channels: ['counter'] }],
  fees: [{ ...fee, channels: ['partner'] }],
  refund_tiers: [
    { until_secs_before_start: 172_800, percent: 100 },
    { until_secs_before_start: 5400, percent: 100, fee_per_ticket: usd(150) },
    { until_secs_before_start: 0, percent: 50 },
  ],
  cash_rounding: 5,
};

test('each tax is rounded by itself, and a category is offered only in its channels', () => {
  const prices: Price[] = [
    { seat_type: 'standard', category: 'adult', amount: usd(1010) },
    { seat_type: 'standard', category: 'guest', amount: usd(0) },
  ];
  const online = pricingOf({ prices, terms }, 'online');
  assert.deepEqual(online.total([{ seat: { type: 'standard' }, category: 'adult' }]), usd(1010 + 51 + 101));
  assert.deepEqual(online.prices, prices.slice(0, 1));
  assert.deepEqual(pricingOf({ prices, terms }, 'counter').prices, prices);
  assert.deepEqual(pricingOf({ prices, terms }, 'online', true).prices, prices);
});

test('tiers are told in one sentence', () => {
  assert.match(
    tiersText(terms.refund_tiers),
    /100% back until 2 days before the start; 100% back, less .*1\.50 per ticket, until 90 minutes before the start; 50% back until the start\./,
  );
  assert.match(tiersText(undefined), /100% back until 2 hours before the start/);
  assert.match(tiersText([]), /cannot be canceled/);
});

test('the editor keeps tiers, channels, taxes and their changes, and can remove them', () => {
  const tax_changes = [
    { first_day: '2030-01-01', tickets: false, fees: ['web'], items: [], tax_ppm: 70_000, taxes: [] },
  ];
  const saved: PriceCard = { version: 1, currency: 'USD', rules: [], terms, tax_changes };
  const card = withoutUnused(cardOf(draftOf(saved), 'USD'), saved);
  const { ticket_taxes, refund_tiers, cash_rounding, categories } = card.terms;
  assert.deepEqual(
    [ticket_taxes, refund_tiers, cash_rounding, categories?.[0]?.channels, card.tax_changes],
    [taxes, terms.refund_tiers, 5, ['counter'], tax_changes],
  );
  assert.throws(() => cardOf({ ...draftOf(saved), cashStep: '1000.01' }, 'USD'), {
    errors: [{ field: 'terms.cash_rounding', message: 'Enter an amount from 0.01 to 1000.00.' }],
  });
  const plain = { version: 1, currency: 'USD', rules: [], terms: {} };
  const cleared = withoutUnused(cardOf(draftOf(plain), 'USD'), saved);
  assert.deepEqual([cleared.terms.refund_tiers, cleared.terms.ticket_taxes, cleared.tax_changes], [null, [], []]);
  assert.deepEqual(withoutUnused(cardOf({ ...draftOf(plain), tiers: [] }, 'USD'), plain).terms.refund_tiers, []);
});
