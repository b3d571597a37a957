import assert from 'node:assert/strict';
import { test } from 'node:test';

import { decimalsOf, money, sum } from '../../src/ui/money.ts';

const written = (amount: number, currency: string) => money({ amount, currency }).replace(/\s/g, ' ');

test('decimals are those of ISO 4217, whatever Intl reports', () => {
  assert.deepEqual(['EUR', 'JPY', 'KWD', 'HUF', 'IDR', 'COP'].map(decimalsOf), [2, 0, 3, 2, 2, 2]);
  assert.match(written(1250, 'EUR'), /12[.,]50/);
  assert.match(written(1900, 'JPY'), /1,900$/);
  assert.match(written(250_000, 'HUF'), /^2 ?500 Ft$/);
  assert.match(written(250_050, 'HUF'), /^2 ?500,50 Ft$/);
});

test('amounts are written as in the country of their currency, with Latin digits', () => {
  assert.deepEqual(
    ['USD', 'GBP', 'PLN', 'BRL', 'AUD'].map(currency => written(1250, currency)),
    ['$12.50', '£12.50', '12,50 zł', 'R$ 12,50', '$12.50'],
  );
  assert.match(written(1250, 'EGP'), /12\.50/);
  assert.match(written(500, 'XOF'), /500/);
});

test('amounts are added in minor units', () => {
  assert.deepEqual(
    sum([
      { amount: 10, currency: 'EUR' },
      { amount: 20, currency: 'EUR' },
    ]),
    { amount: 30, currency: 'EUR' },
  );
  assert.equal(sum([]), undefined);
});
