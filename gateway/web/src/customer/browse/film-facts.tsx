import type { Film } from '../../api/types.ts';
import { runtime } from '../../ui/runtime.ts';

/** "Thriller · 2 h 32 min · PG-13". No line breaks within the rating or before a dot. */
export const filmFacts = (film: Partial<Film>): string =>
  [
    film.release_date?.slice(0, 4),
    film.genre,
    film.runtime_min && runtime(film.runtime_min),
    film.rating?.replace('-', '\u2011'),
  ]
    .filter(Boolean)
    .join('\u00a0· ');
