import type { Film } from '../../api/types.ts';
import { runtime } from '../../ui/runtime.ts';

/** "Thriller · 2 h 32 min · PG-13". No line breaks within the length or the rating, or before a dot. */
export const filmFacts = (film: Partial<Film>): string =>
  [
    film.release_date?.slice(0, 4),
    film.genre,
    film.runtime_min && runtime(film.runtime_min).replaceAll(' ', '\u00a0'),
    film.rating?.replace('-', '\u2011'),
  ]
    .filter(Boolean)
    .join('\u00a0· ');

/** The same with the rating as a badge. */
export const FilmFacts = ({ film: { rating, ...film } }: { film: Partial<Film> }) => (
  <p class="soft">
    {rating && <span class="rating">{rating}</span>} {filmFacts(film)}
  </p>
);
