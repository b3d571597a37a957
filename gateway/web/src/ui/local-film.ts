// A film's title and synopsis in the visitor's language. Shows have their own title and age rating, chosen by the server.

import type { Film } from '../api/types.ts';

type Entry = NonNullable<Film['localized']>[number];

/** The film with the texts that fit best. Follows `Movie::local` for a reader with a language. */
export function localFilm<F extends Film>(film: F, language: string, country?: string): F {
  const fits: ((entry: Entry) => boolean)[] = [
    entry => entry.language === language && !!country && entry.country === country,
    entry => entry.language === language && !entry.country,
    entry => !entry.language && entry.country === country,
    entry => entry.language === language && !country,
  ];
  const entries = fits.flatMap(fit => film.localized?.filter(fit) ?? []);
  return {
    ...film,
    title: entries.find(entry => entry.title)?.title ?? film.title,
    synopsis: entries.find(entry => entry.synopsis)?.synopsis ?? film.synopsis,
  };
}
