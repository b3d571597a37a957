// A film's title and synopsis for a country or a language. Shows have their own title and age rating, chosen by the server.

import type { Film } from '../api/types.ts';

type Entry = NonNullable<Film['localized']>[number];

/** The film with the texts that fit best, as `Movie::local` chooses them. Without a language, the country's counts. */
export function localFilm<F extends Film>(film: F, country?: string, asked?: string): F {
  const language = asked ?? (country && new Intl.Locale(`und-${country}`).maximize().language);
  const isHere = (entry: Entry) => !!country && entry.country === country;
  const isUnderstood = (entry: Entry) => !!language && entry.language === language;
  const ofLanguage = (entry: Entry) => isUnderstood(entry) && !entry.country;
  const ofCountry = (entry: Entry) => isHere(entry) && !entry.language;
  const fits = [
    (entry: Entry) => isHere(entry) && isUnderstood(entry),
    ...(asked ? [ofLanguage, ofCountry] : [ofCountry, isHere, ofLanguage]),
    (entry: Entry) => isUnderstood(entry) && !country,
  ];
  const entries = fits.flatMap(fit => film.localized?.filter(fit) ?? []);
  return {
    ...film,
    title: entries.find(entry => entry.title)?.title ?? film.title,
    synopsis: entries.find(entry => entry.synopsis)?.synopsis ?? film.synopsis,
  };
}
