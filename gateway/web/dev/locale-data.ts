// Writes the formats of countries and the names of languages for mails and PDFs. They come from Node's copy of the Unicode
// CLDR, so that they match what the pages get from `Intl`. Run it with `node dev/locale-data.ts`.

import { readdirSync, writeFileSync } from 'node:fs';

const ROOT = new URL('../../../', import.meta.url);
const LANGUAGES = readdirSync(new URL('locales', ROOT)).filter(name => !['src', 'Cargo.toml'].includes(name));
const LETTERS = 'abcdefghijklmnopqrstuvwxyz'.split('');
const PAIRS = LETTERS.flatMap(first => LETTERS.map(second => first + second));

function write(path: string, text: string): void {
  writeFileSync(new URL(path, ROOT), text);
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
const formats = countries.map(country => `"${country}": ${JSON.stringify(formatsOf(country))}`);
write('common/papers/countries.json', `{\n${formats.join(',\n')}\n}\n`);

const tags = [...PAIRS, 'yue', 'fil', 'gsw'].filter(tag => names('en', 'language').of(tag));
const NOTE = '### Written by `gateway/web/dev/locale-data.ts` from the Unicode CLDR.';
for (const language of LANGUAGES) {
  const lines = tags.map(tag => `language-${tag} = ${names(language, 'language').of(tag) ?? tag}\n`);
  write(`locales/${language}/languages.ftl`, `${NOTE}\n\n${lines.join('')}`);
}
