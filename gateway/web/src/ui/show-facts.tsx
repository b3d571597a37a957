// What customers learn about a show besides its film, time and place.

import type { Show } from '../api/types.ts';
import { language } from '../text/language.ts';
import { showFacts as text } from '../text/show-facts.ts';

/** A show, or the brief form of one in a reservation. */
type Facts = Partial<
  Pick<
    Show,
    | 'age_rating'
    | 'attributes'
    | 'audio_language'
    | 'subtitle_language'
    | 'note'
    | 'advertising_min'
    | 'interval_min'
    | 'delay_min'
  >
>;

const attributeNames = new Map(Object.entries(text.attributes));
const languageNames = new Intl.DisplayNames(language, { type: 'language' });

export const KNOWN_ATTRIBUTES: readonly string[] = [...attributeNames.keys()];
export const attributeName = (code: string): string => attributeNames.get(code) ?? code;
export const languageName = (tag: string): string => languageNames.of(tag) ?? tag;

/** The attributes and the languages in words. */
export const showFacts = ({ attributes = [], audio_language, subtitle_language }: Facts): string[] => [
  ...attributes.map(attributeName),
  ...(audio_language ? [languageName(audio_language)] : []),
  ...(subtitle_language ? [text.subtitles(languageName(subtitle_language))] : []),
];

/** No line begins with a dot. */
export const dotted = (parts: unknown[]): string => parts.filter(Boolean).join('\u00a0· ');

/** `full` adds what matters for a visit: the ages, when the film begins, and the cinema's note. */
export function ShowFacts({ show, full }: { show: Facts; full?: boolean }) {
  const { age_rating, advertising_min, interval_min, note, delay_min } = show;
  const { label, min_age, accompanied_from } = age_rating ?? {};
  const version = dotted([label, ...showFacts(show)]);
  const visit = dotted([
    min_age && text.age(min_age) + (typeof accompanied_from === 'number' ? text.accompanied(accompanied_from) : ''),
    advertising_min && text.advertising(advertising_min),
    interval_min && text.interval(interval_min),
  ]);
  return (
    <>
      {version && (
        <p>
          <strong>{version}</strong>
        </p>
      )}
      {full && visit && <p class="soft">{visit}</p>}
      {full && note && <p>{note}</p>}
      {full && !!delay_min && (
        <p>
          <strong>{text.delay(delay_min)}</strong>
        </p>
      )}
    </>
  );
}
