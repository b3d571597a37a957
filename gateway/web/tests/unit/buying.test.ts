import assert from 'node:assert/strict';
import { test } from 'node:test';

import type { Show } from '../../src/api/types.ts';
import { meantAddress } from '../../src/customer/address/typo.ts';
import { moneyBack, type Refunded } from '../../src/customer/reservation/money-back.ts';
import { type Selection, stepped, suggest, usualParty, without, withSeat } from '../../src/customer/show/selection.ts';
import { createHall } from '../../src/seat-map/seats.ts';

const euros = (amount: number) => ({ amount, currency: 'EUR' });
const hall = createHall(
  (['standard', 'premium'] as const).flatMap((type, y) =>
    [1, 2, 3, 4, 5, 6].map(x => ({ seat: 'AB'.charAt(y) + String(x), row: 'AB'.charAt(y), type, x, y })),
  ),
);
const show = {
  prices: [
    { seat_type: 'standard', category: 'adult', amount: euros(1250) },
    { seat_type: 'standard', category: 'child', amount: euros(800) },
    { seat_type: 'premium', category: 'adult', amount: euros(1500) },
  ],
} as Show;
const words = ({ seats, unseated }: Selection) =>
  [...seats.map(({ seat, category }) => `${seat.name} ${category}`), ...unseated].join(', ');

test('dearer seats are suggested when the others are gone, if they have a price for everybody', () => {
  const inRowB = ({ row }: { row: string }) => row === 'B';
  assert.equal(words(suggest(show, hall, usualParty(show), () => true)), 'A3 adult, A4 adult');
  assert.equal(words(suggest(show, hall, usualParty(show), inRowB)), 'B3 adult, B4 adult');
  assert.equal(words(suggest(show, hall, ['adult', 'child'], inRowB)), 'adult, child');
  assert.deepEqual(usualParty({ ...show, max_seats_per_customer: 1 }), ['adult']);
});

test('a child stays a child on other seats', () => {
  const seat = (name: string) => hall.byName.get(name)!;
  const first = withSeat(
    show,
    suggest(show, hall, ['adult', 'child'], () => true),
    seat('A1'),
  );
  assert.equal(words(first), 'A1 adult, child');
  const both = withSeat(show, first, seat('A2'));
  assert.equal(words(withSeat(show, without(both, [seat('A2')]), seat('A6'))), 'A1 adult, A6 child');
  assert.equal(words(stepped(both, 'adult', -1)), 'A2 child');
  assert.equal(words(stepped(stepped(both, 'adult', 1), 'adult', -1)), 'A1 adult, A2 child');
});

test('mistyped domains get a hint, and real ones do not', () => {
  const slips = {
    'gmial.con': 'gmail.com',
    'gmail.co': 'gmail.com',
    gmailcom: 'gmail.com',
    'Hotmial.com': 'hotmail.com',
    't-onlne.de': 't-online.de',
    'example.cmo': 'example.com',
  };
  for (const [typed, meant] of Object.entries(slips)) assert.equal(meantAddress(`Joerg@${typed}`), `Joerg@${meant}`);
  for (const domain of [
    'GMAIL.com',
    'ymail.com',
    'mail.com',
    'gmx.at',
    'wwb.de',
    'posteo.be',
    'yahoo.ca',
    'example.org',
    '',
  ]) {
    assert.equal(meantAddress(`joerg@${domain}`), undefined, domain);
  }
});

test('after a cancellation every part of the money is accounted for', () => {
  const paid = (method: Refunded['method'], amount: number, back: number, owed = 0): Refunded => ({
    method,
    status: 'completed',
    amount: euros(amount),
    refunded: euros(0),
    owed: euros(owed),
    refunds: [{ amount: euros(back) }],
  });
  const said = (...payments: Refunded[]) => moneyBack({ status: 'canceled', total: euros(0) }, payments).join(' ');
  assert.equal(said(), 'You have not paid anything.');
  assert.match(
    said(paid('gift_card', 1000, 1000), paid('card', 2640, 2440)),
    /10,00\s€ back on your gift card.*24,40\s€ back, the way.*keeps 2,00/,
  );
  assert.match(
    said(paid('cash', 900, 900, 900)),
    /^The cinema owes you 9,00\s€\. Please show this page at the counter\.$/,
  );
});
