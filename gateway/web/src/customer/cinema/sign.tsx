// The illuminated sign, with the next shows.

import type { Show } from '../../api/types.ts';
import { browse } from '../../text/browse.ts';
import { placeOf } from '../../ui/country.ts';
import { useNow } from '../../ui/hooks.ts';
import { dotted } from '../../ui/show-facts.tsx';
import { clockTime, longDate } from '../../ui/time.ts';
import { byDay, groupShows, roomOf } from '../browse/schedule.ts';

const FILMS = 3;

export function Sign({ shows, where }: { shows: Show[]; where: 'cinema_name' | 'hall_name' }) {
  const [next] = byDay(
    shows.filter(show => roomOf(show) !== 'none'),
    useNow(),
  );
  if (!next) return null;
  const firsts = groupShows(next.shows, 'movie_id').map(([first]) => first!);
  return (
    <section class="sign" aria-label={browse.beginsNext}>
      <ul>
        {firsts.slice(0, FILMS).map(show => (
          <li key={show.id}>
            <a href={`/shows/${show.id}`}>
              <span>
                {dotted([
                  next.day > next.today ? longDate(show.starts_at_local, placeOf(show)) : browse.beginsNext,
                  show[where],
                ])}
              </span>
              <strong>{show.title}</strong>
              <time dateTime={show.starts_at}>{clockTime(show.starts_at_local, placeOf(show))}</time>
            </a>
          </li>
        ))}
      </ul>
    </section>
  );
}
