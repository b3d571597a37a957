// Writes the formats of countries and the names of languages for mails and PDFs. They come from Node's copy of the Unicode
// CLDR, so that they match what the pages get from `Intl`. Run it with `node dev/locale-data.ts`.

import { writeFileSync } from 'node:fs';

const LANGUAGES = ['en', 'de', 'fr', 'ja', 'pl', 'zh'];
const LETTERS = 'abcdefghijklmnopqrstuvwxyz'.split('');
const PAIRS = LETTERS.flatMap(first => LETTERS.map(second => first + second));

function write(path: string, keys: string[], value: (key: string) => unknown): void {
  const lines = keys.map(key => `"${key}": ${JSON.stringify(value(key))}`);
  writeFileSync(new URL(`../../../common/${path}`, import.meta.url), `{\n${lines.join(',\n')}\n}\n`);
}

function formatsOf(country: string) {
  const main = `${new Intl.Locale(`und-${country}`).maximize().language}-${country}`;
  const locale = Intl.NumberFormat.supportedLocalesOf(main)[0] ?? 'en';
  const money = (currency: string, decimals?: number) =>
    new Intl.NumberFormat(locale, {
      style: 'currency',
      currency,
      numberingSystem: 'latn',
      minimumFractionDigits: decimals,
    });
  const part = (amount: number, type: string) =>
    money('EUR', 2)
      .formatToParts(amount)
      .find(part => part.type === type)?.value;
  const pattern = (currency: string) =>
    money(currency, 0)
      .format(7)
      .replace('7', '#')
      .replace(/\p{Cf}/gu, '');
  const own = Intl.supportedValuesOf('currency').filter(code => code.startsWith(country));
  const other = pattern('XTS');
  const patterns = [...own, 'EUR', 'USD'].map(code => [code, pattern(code)] as const);
  const time = new Intl.DateTimeFormat(locale, { day: 'numeric', month: 'long', hour: 'numeric' });
  return {
    hour12: time.resolvedOptions().hour12,
    day_first: time.formatToParts()[0]!.type === 'day',
    decimal: part(1, 'decimal'),
    group: part(1e6, 'group') ?? '',
    grouped_from: part(1000, 'group') ? 4 : 5,
    lakhs: part(100_000, 'integer') === '1',
    whole: own.filter(code => money(code).resolvedOptions().maximumFractionDigits === 0),
    other,
    money: Object.fromEntries(patterns.filter(([code, text]) => text !== other.replace('XTS', code))),
  };
}

const names = (language: string, type: 'region' | 'language') =>
  new Intl.DisplayNames(language, { type, fallback: 'none' });
const countries = PAIRS.map(code => code.toUpperCase()).filter(
  code => names('en', 'region').of(code) && new Intl.Locale(`und-${code}`).region === code,
);
write('papers/texts/countries.json', countries, formatsOf);

const tags = [...PAIRS, 'yue', 'fil', 'gsw'].filter(tag => names('en', 'language').of(tag));
write('texts/languages.json', tags, tag =>
  Object.fromEntries(LANGUAGES.map(language => [language, names(language, 'language').of(tag)])),
);
