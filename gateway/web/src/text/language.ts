// The page's language, and the locale for numbers and times that belong to no cinema. A page is built once for each
// language (dev/languages.ts), and the gateway chooses among these builds.

import { store, stored } from '../api/storage.ts';

/** Those of the pages for staff and operators. */
export const staffLanguages = { en: 'English', de: 'Deutsch' };
export const languages = { ...staffLanguages, fr: 'Français', ja: '日本語', pl: 'Polski', zh: '简体中文' };
export type Language = keyof typeof languages;

/** The language that the visitor has chosen on a page; undefined if the browser's languages apply. */
export const chosenLanguage = stored<string>('localStorage', 'language');

/** The language of a tag such as `de-AT`; undefined if there are no texts in it. */
export function languageOf(tag: string): Language | undefined {
  const start = tag.split('-')[0]!.toLowerCase();
  return Object.hasOwn(languages, start) ? (start as Language) : undefined;
}

export const language = (globalThis.document?.documentElement.lang ?? 'en') as Language;
/** Includes the country if the browser reports one: British and American times differ. */
export const locale = globalThis.navigator?.languages?.find(tag => tag.startsWith(`${language}-`)) ?? language;

const isKnownToGateway = (chosen: string) => document.cookie.split('; ').includes(`language=${chosen}`);

export function chooseLanguage(chosen: string): void {
  store('localStorage', 'language', chosen);
  document.cookie = `language=${chosen};path=/;max-age=31536000;samesite=lax`;
  if (isKnownToGateway(chosen)) location.reload();
}

// The choice outlives its cookie.
if (chosenLanguage && chosenLanguage !== language && !isKnownToGateway(chosenLanguage)) chooseLanguage(chosenLanguage);

const rules = new Intl.PluralRules(language);

/** Replaces `#` with the number. */
export const plural = (
  count: number,
  forms: Partial<Record<Intl.LDMLPluralRule, string>> & { other: string },
): string => (forms[rules.select(count)] ?? forms.other).replace('#', String(count));
