// Formats times in the cinema's time zone and as usual in its country, with words in the visitor's language.
// Each `currency` may also be a country; a currency stands for that of its cinema (country.ts).

import { language } from '../text/language.ts';
import { countries, localeOf } from './country.ts';

export let pageCurrency: string | undefined;
/** Sets the default on a page about one cinema. Lists of several cinemas pass the currency with each time. */
export function setPageCurrency(currency: string | undefined, country?: string | null): void {
  pageCurrency = currency;
  countries[currency!] = country ?? undefined;
}

/** Browsers have no data for most pairs such as `en-BR`, so the clock and the order are taken from the country's locale. */
function createFormat(options: Intl.DateTimeFormatOptions, currency: string | undefined): Intl.DateTimeFormat {
  const usual = new Intl.DateTimeFormat(localeOf(currency), { day: 'numeric', month: 'long', hour: 'numeric' });
  // English has both "21 November" and "November 21"; German has one order.
  const words = language === 'en' && usual.formatToParts()[0]!.type === 'day' ? 'en-GB' : language;
  return new Intl.DateTimeFormat(words, { timeZone: 'UTC', hourCycle: usual.resolvedOptions().hourCycle, ...options });
}

const formats: Record<string, Intl.DateTimeFormat> = {};
/** `options` without a time zone format the value as UTC. */
export const format = (value: Date, options: Intl.DateTimeFormatOptions, currency = pageCurrency): string =>
  (formats[`${currency}${countries[currency!]}` + JSON.stringify(options)] ??= createFormat(options, currency))
    .format(value)
    // Prevents a line break in "8:00 PM".
    .replace(/\s(?=[ap]m)/i, '\u00a0');

/** Treats a local time as UTC, so that it is formatted unchanged: "2026-11-21T20:15:00+01:00" becomes 20:15. */
const wallClock = (options: Intl.DateTimeFormatOptions) => (local: string, currency?: string) =>
  format(new Date(`${local.slice(0, 19)}Z`), options, currency);

export const clockTime = wallClock({ hour: 'numeric', minute: '2-digit' });
export const longDate = wallClock({ weekday: 'long', day: 'numeric', month: 'long' });
export const shortDate = wallClock({ day: 'numeric', month: 'short', year: 'numeric' });
export const dateAndTime = (local: string, currency?: string) =>
  `${longDate(local, currency)}, ${clockTime(local, currency)}`;

/** An instant in the visitor's time zone, such as a sign-in. */
export const instant = (utc: string) =>
  format(new Date(utc), { dateStyle: 'medium', timeStyle: 'short', timeZone: undefined });
