// The rules of `ui/time.ts` and `ui/show-facts.tsx`, for a language that is known only at run time.

import type { components } from '../api/schema.d.ts';
import type { Language } from '../text/language.ts';
import { WORDS } from './words.ts';

export const DAY_MS = 86_400_000;

export const dotted = (parts: unknown[]): string => parts.filter(Boolean).join('\u00a0· ');

export function formatsOf(language: Language, country: string) {
  const words = WORDS[language];
  const locale = `${new Intl.Locale(`und-${country}`).maximize().language}-${country}`;
  const usual = new Intl.DateTimeFormat(locale, { day: 'numeric', month: 'long', hour: 'numeric' });
  const spoken = language === 'en' && usual.formatToParts()[0]!.type === 'day' ? 'en-GB' : language;
  const formatter = (options: Intl.DateTimeFormatOptions) => {
    const format = new Intl.DateTimeFormat(spoken, {
      timeZone: 'UTC',
      hourCycle: usual.resolvedOptions().hourCycle,
      ...options,
    });
    return (local: string) => format.format(new Date(local.replace(/[+-]\d\d:\d\d$/, 'Z')));
  };
  const weekday = formatter({ weekday: 'short' });
  const relative = new Intl.RelativeTimeFormat(language, { numeric: 'auto' });
  const names = new Intl.DisplayNames(language, { type: 'language' });
  const attributes = new Map(Object.entries(words.attributes));
  return {
    words,
    time: formatter({ hour: 'numeric', minute: '2-digit' }),
    date: formatter({ day: 'numeric', month: 'short' }),
    dayName(day: string, today: string) {
      const ahead = (Date.parse(day) - Date.parse(today)) / DAY_MS;
      return ahead === 0 || ahead === 1 ? relative.format(ahead, 'day') : weekday(day);
    },
    version: (show: components['schemas']['FeedShow']) =>
      dotted([
        ...show.attributes.map(code => attributes.get(code) ?? code),
        show.audio_language && names.of(show.audio_language),
        show.subtitle_language && words.subtitles(names.of(show.subtitle_language)!),
      ]),
  };
}

export type Formats = ReturnType<typeof formatsOf>;
