// A feed as a strip of days, and the films of one day. Links open a page of their own, because sessions do not work in a
// frame of another site.

import type { components } from '../api/schema.d.ts';
import type { Language } from '../text/language.ts';
import { Poster } from '../ui/poster/index.tsx';
import { runtime } from '../ui/runtime.ts';
import { DAY_MS, dotted, type Formats, formatsOf } from './formats.ts';
import { fill } from './jsx.ts';

export type Feed = components['schemas']['Feed'];
type Show = Feed['shows'][number];

/** Later days appear only if they have shows. */
const STRIP_DAYS = 7;

interface Props {
  feed: Feed;
  language: Language;
  origin: string;
  /** Outlives a new feed. */
  choice: { day?: string };
}

export function Programme({ feed: { cinema, brand, today, movies, shows }, language, origin, choice }: Props) {
  const formats = formatsOf(language, cinema.country);
  const { words } = formats;
  // Every gateway has the pictures, so a site's policy needs to allow only the script's origin.
  const picture = (url: string) => origin + new URL(url).pathname;
  const coming = shows.filter(({ status }) => status !== 'canceled' && status !== 'started');
  const byDay = Map.groupBy(coming, show => show.business_date);
  const week = Array.from({ length: STRIP_DAYS }, (_, ahead) =>
    new Date(Date.parse(today) + ahead * DAY_MS).toISOString().slice(0, 10),
  );
  const days = [...new Set([...week, ...byDay.keys()])].sort();
  const first = days.find(day => day === choice.day) ?? coming[0]?.business_date;

  const list = document.createElement('div');
  const display = (day = '') => {
    const films = [...Map.groupBy(byDay.get(day) ?? [], show => show.movie_id)].map(([id, shows]) => {
      const movie = movies.find(movie => movie.id === id)!;
      return (
        <Film
          movie={{ ...movie, poster_url: movie.poster_url && picture(movie.poster_url) }}
          shows={shows}
          formats={formats}
        />
      );
    });
    fill(
      list,
      films.length ? (
        <ul>{films}</ul>
      ) : (
        <p class="state" role="status">
          {day ? words.nothingOnDay : words.noShows}
        </p>
      ),
    );
  };
  const choose = (day: string, button: Element) => {
    for (const one of button.parentElement!.children) one.ariaPressed = String(one === button);
    display((choice.day = day));
  };
  display(first);
  return (
    <>
      <a class="cinema" href={cinema.url} target="_blank">
        {brand.logo_url && <img src={picture(brand.logo_url)} alt="" onError={event => event.currentTarget.remove()} />}
        {cinema.name}
      </a>
      {first && (
        <div class="days" role="group" aria-label={words.days}>
          {days.map(day => (
            <button
              class={byDay.has(day) ? '' : 'off'}
              aria-pressed={day === first}
              onClick={event => choose(day, event.currentTarget)}
            >
              <strong>{formats.dayName(day, today)}</strong>
              <span>{formats.date(day)}</span>
            </button>
          ))}
        </div>
      )}
      {list}
    </>
  );
}

const Film = ({ movie, shows, formats }: { movie: Feed['movies'][number]; shows: Show[]; formats: Formats }) => (
  <li>
    <Poster film={movie} />
    <div>
      <a class="title" href={movie.url} target="_blank">
        {movie.title}
      </a>
      <p>{dotted([movie.age_rating, movie.genre, runtime(movie.runtime_min).replaceAll(' ', '\u00a0')])}</p>
    </div>
    <div class="versions">
      {[...Map.groupBy(shows, formats.version)]
        .sort(([a], [b]) => a.localeCompare(b))
        .map(([version, shows]) => (
          <div class="times" role="group" aria-label={dotted([movie.title, version])}>
            {shows.map(show => (
              <Time show={show} formats={formats} />
            ))}
            {version && <p aria-hidden="true">{version}</p>}
          </div>
        ))}
    </div>
  </li>
);

/** A show that is not on sale stays a link: its page has the waiting list, or says when the sale opens. */
const Time = ({ show, formats: { time, date, words } }: { show: Show; formats: Formats }) => (
  <a class={show.status === 'on_sale' ? 'time' : 'time off'} href={show.url} target="_blank">
    <strong>{time(show.starts_at_local)}</strong>
    {[
      // After midnight the date is not that of the chosen day.
      !show.starts_at_local.startsWith(show.business_date) && date(show.starts_at_local),
      (words.status as Partial<Record<string, string>>)[show.status] ?? show.hall_name,
      show.delay_min && words.delay(show.delay_min),
      show.note,
    ].map(line => line && <span>{line}</span>)}
  </a>
);
