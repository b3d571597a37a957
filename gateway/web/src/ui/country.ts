// The country whose formats apply to a cinema. Reasons and limits: gateway/web/README.md, "Formats".

import type { Show } from '../api/types.ts';
import { locale } from '../text/language.ts';

/** Most countries of the euro write "12,50 €", as Germany does. These write "€12.50" or "€ 12,50". */
const euroCountry = /-(AT|IE|MT|NL)/.exec(globalThis.navigator?.language)?.[1] ?? 'DE';

/** The country that a page's cinema states, by its currency. */
export const countries: Record<string, string | undefined> = {};

/** The main locale of a country or of a currency's country, such as `pl-PL` for PL and PLN. Else the visitor's locale. */
export function localeOf(place = 'XXX'): string {
  // An ISO 4217 code begins with the code of its country, or with X if several countries share it.
  const country = countries[place] ?? (place === 'EUR' ? euroCountry : place.slice(0, 2));
  return country[0] === 'X' ? locale : `${new Intl.Locale(`und-${country}`).maximize().language}-${country}`;
}

export const currencyOf = (show: Show): string | undefined => show.prices[0]?.amount.currency;
/** What `localeOf` and the functions for times take for a show in a list of several cinemas. */
export const placeOf = (show: Show): string | undefined => show.country ?? currencyOf(show);
