// Countries and languages to choose from, with the browser's names for them.

import { locale } from '../../text/language.ts';

const countries = new Intl.DisplayNames(locale, { type: 'region', fallback: 'none' });
const languages = new Intl.DisplayNames(locale, { type: 'language', fallback: 'none' });

const LETTERS = [...'abcdefghijklmnopqrstuvwxyz'];
/** Browsers list neither countries nor languages, but they know the name of each code. */
const PAIRS = LETTERS.flatMap(first => LETTERS.map(second => first + second));
/** Codes with a name that ISO 3166-1 gives to no country. */
const NO_COUNTRY = /^(AC|CP|CQ|DG|EA|EU|EZ|IC|QO|TA|UN|XA|XB|ZZ)$/;

function nameIn(names: Intl.DisplayNames, code: string): string {
  try {
    return names.of(code) ?? code;
  } catch {
    return code;
  }
}

export const countryName = (code: string): string => nameIn(countries, code);
export const languageName = (tag: string): string => nameIn(languages, tag);

const optionsOf = (codes: string[], names: Intl.DisplayNames) =>
  codes
    .flatMap((code): [string, string][] => (names.of(code) ? [[code, names.of(code)!]] : []))
    .sort(([, a], [, b]) => a.localeCompare(b, locale));

let countryList: [string, string][] | undefined;
let languageList: [string, string][] | undefined;

/** Without former codes, which `Intl.Locale` replaces. */
export const countryOptions = (): [code: string, name: string][] =>
  (countryList ??= optionsOf(
    PAIRS.map(pair => pair.toUpperCase()).filter(
      code => !NO_COUNTRY.test(code) && new Intl.Locale(`und-${code}`).region === code,
    ),
    countries,
  ));

export const languageOptions = (): [tag: string, name: string][] =>
  (languageList ??= optionsOf(
    [...PAIRS.filter(tag => new Intl.Locale(tag).language === tag), 'yue', 'fil'],
    languages,
  ));
