// Formats amounts as usual in the country of their currency. Decimals follow ISO 4217, as the API does. `Intl` reports
// no decimals for HUF, IDR, COP and others, which would show prices a hundredfold.

import type { Money } from '../api/types.ts';
import { countries, localeOf } from './country.ts';

const DECIMALS: Record<string, number> = Object.fromEntries([
  ...'BIF CLP DJF GNF ISK JPY KMF KRW PYG RWF UGX UYI VND VUV XAF XOF XPF'.split(' ').map(code => [code, 0]),
  ...'BHD IQD JOD KWD LYD OMR TND'.split(' ').map(code => [code, 3]),
  ...'CLF UYW'.split(' ').map(code => [code, 4]),
]);

export const decimalsOf = (currency: string): number => DECIMALS[currency] ?? 2;

// Creating a formatter is slow, and a seat map formats hundreds of prices.
const formats = new Map<string, Intl.NumberFormat>();

function formatOf(currency: string): Intl.NumberFormat {
  const key = `${currency}${countries[currency]}`;
  let format = formats.get(key);
  if (!format) {
    const locale = localeOf(currency);
    const style = { style: 'currency', currency, numberingSystem: 'latn' } as const;
    const decimals = decimalsOf(currency);
    const usual = new Intl.NumberFormat(locale, style).resolvedOptions().maximumFractionDigits ?? decimals;
    format = new Intl.NumberFormat(locale, {
      ...style,
      minimumFractionDigits: decimals,
      maximumFractionDigits: decimals,
      // Where `Intl` expects no decimals, zeros are omitted.
      trailingZeroDisplay: usual < decimals ? 'stripIfInteger' : 'auto',
    });
    formats.set(key, format);
  }
  return format;
}

export const money = ({ amount, currency }: Money): string =>
  formatOf(currency).format(amount / 10 ** decimalsOf(currency));

/** All amounts must have the same currency. */
export const sum = (amounts: Money[]): Money | undefined =>
  amounts[0] && { amount: amounts.reduce((total, { amount }) => total + amount, 0), currency: amounts[0].currency };
