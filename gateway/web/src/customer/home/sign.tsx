// The illuminated sign on the home page, with the next shows.

import type { Show } from '../../api/types.ts';
import { browse } from '../../text/browse.ts';
import { placeOf } from '../../ui/country.ts';
import { clockTime } from '../../ui/time.ts';
import { roomOf } from '../browse/schedule.ts';

const LINES = 4;

export function Sign({ shows }: { shows: Show[] }) {
  // One line per film.
  const next = [
    ...Map.groupBy(
      shows.filter(show => roomOf(show) !== 'none'),
      show => show.movie_id,
    ).values(),
  ]
    .map(([first]) => first!)
    .slice(0, LINES);
  return (
    <section class="sign" aria-labelledby="sign">
      <h1 id="sign">{next.length ? browse.beginsNext : browse.noShows}</h1>
      <ul>
        {next.map(show => (
          <li key={show.id}>
            <a href={`/shows/${show.id}`}>
              <time dateTime={show.starts_at}>{clockTime(show.starts_at_local, placeOf(show))}</time>
              <strong>{show.title}</strong>
              <span>{show.cinema_name}</span>
            </a>
          </li>
        ))}
      </ul>
    </section>
  );
}
