import { call } from '../../api/client.ts';
import { waiting as text } from '../../text/waiting.ts';
import { FilmPicture } from '../../ui/film-picture.tsx';
import { useLoad } from '../../ui/hooks.ts';
import { clockTime, shortDate } from '../../ui/time.ts';

/** The shows that the visitor waits for, in the styles of the list of tickets. */
export function OwnEntries() {
  const { data } = useLoad(() => call('get', '/v1/waiting-list-entries'));
  if (!data?.items.length) return null;
  return (
    <section>
      <h2>{text.title}</h2>
      <ul class="reservations">
        {data.items.map(({ show_id, show, place, seats, wheelchair }) => (
          <li key={`${show_id} ${place}`}>
            <a class="booking" href={`/waiting/${show_id}`}>
              <FilmPicture showId={show_id} />
              <time dateTime={show.starts_at}>
                <strong>{clockTime(show.starts_at_local, show.country ?? undefined)}</strong>{' '}
                {shortDate(show.starts_at_local, show.country ?? undefined)}
              </time>
              <span>
                <strong>{show.title}</strong>
                <span class="soft">
                  {show.cinema_name} · {text.wish(seats, wheelchair)}
                </span>
              </span>
              <span class="end state">{text.place(place)}</span>
            </a>
          </li>
        ))}
      </ul>
    </section>
  );
}
