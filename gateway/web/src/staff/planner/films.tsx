// Choosing a film: the palette above the board, and the field in dialogs.

import { useEffect, useState } from 'preact/hooks';

import { read } from '../../api/client.ts';
import { planner as text } from '../../text/planner.ts';
import { useLoad } from '../../ui/hooks.ts';
import { localFilm } from '../../ui/local-film.ts';
import { runtime } from '../../ui/runtime.ts';
import { TextField } from '../frame/fields.tsx';
import { Note } from '../frame/note.tsx';
import { useEvery } from '../frame/use-every.ts';
import { coloursOf } from './block.tsx';
import { type Desk, idsOf } from './desk.ts';
import type { PlannedFilm } from './facts.ts';
import { takesPlace } from './plan.ts';

const ON_PALETTE = 20;
const IN_DIALOG = 6;
const TYPING_MS = 150;
/** A film that was just added reaches the region a moment later. */
const AGAIN_MS = 3000;

interface Found extends PlannedFilm {
  year?: string | undefined;
}

const planned = ({ id, title, length }: Found): PlannedFilm => ({ id, title, length });

/** Without a search: the cinema's films, this week's first, then those that its region shows, then the catalogue. */
function useFilms({ cinema, visible, items }: Desk, typed: string, limit: number) {
  const [q, setQ] = useState(typed.trim());
  useEffect(() => {
    const timer = setTimeout(() => setQ(typed.trim()), TYPING_MS);
    return () => clearTimeout(timer);
  }, [typed]);
  const { data, problem, reload } = useLoad(async () => {
    const queries = q ? [{ q }] : [{ showing_in: cinema.region }, {}];
    const find = (query: object) => read('/v1/movies', { query: { ...query, company_id: cinema.company_id, limit } });
    const films = (await Promise.all(queries.map(find))).flatMap(page => page.items);
    const found = films.map((film): Found => ({
      id: film.id,
      title: localFilm(film, cinema.country ?? undefined).title,
      length: film.runtime_min ?? null,
      year: film.release_date?.slice(0, 4),
    }));
    return { q, found };
  }, [q]);
  useEvery(AGAIN_MS, () => data?.found.length === 0 && reload());
  const byTitle = (some: typeof items) =>
    some.map(({ facts }) => facts.film).sort((a, b) => a.title.localeCompare(b.title));
  const own: Found[] = data?.q ? [] : [...byTitle(visible), ...byTitle(items)];
  const films = [...new Map([...own, ...(data?.found ?? [])].map(film => [film.id, film])).values()];
  const isCurrent = data?.q === typed.trim();
  return { films, problem, isCurrent, emptiness: isCurrent && !films.length && (q ? text.noFilm : text.noFilms) };
}

const about = ({ year, length }: Found) => [year, length ? runtime(length) : text.noLength].filter(Boolean).join(', ');

const NoFilm = ({ message }: { message: string }) => (
  <li class="soft">
    {message} <a href="/staff/films?new=1">{text.addFilm}</a>
  </li>
);

interface PaletteProps {
  desk: Desk;
  onPress: (event: PointerEvent, film: PlannedFilm) => void;
  onChoose: (film: PlannedFilm) => void;
}

export function Palette({ desk, onPress, onChoose }: PaletteProps) {
  const [typed, setTyped] = useState('');
  const { films, emptiness } = useFilms(desk, typed, ON_PALETTE);
  const showsOf = Map.groupBy(desk.visible.filter(takesPlace), ({ facts }) => facts.film.id);
  return (
    <section class="palette" aria-label={text.films}>
      <input
        type="search"
        aria-label={text.findFilm}
        placeholder={text.findFilm}
        maxLength={100}
        value={typed}
        onInput={event => setTyped(event.currentTarget.value)}
      />
      <ul>
        {films.map(film => {
          const shows = showsOf.get(film.id);
          return (
            <li key={film.id} style={coloursOf(film.id)}>
              <button
                type="button"
                class="chip"
                aria-label={text.planFilm(film.length ? `${film.title}, ${runtime(film.length)}` : film.title)}
                title={`${film.title} (${about(film)})`}
                onPointerDown={event => onPress(event, planned(film))}
                onClick={() => onChoose(planned(film))}
              >
                <strong>{film.title}</strong> {film.length ? runtime(film.length) : '–'}
              </button>
              {shows && (
                <button
                  type="button"
                  class="count"
                  aria-label={text.selectFilm(shows.length, film.title)}
                  title={text.selectFilm(shows.length, film.title)}
                  onClick={() => desk.select(idsOf(shows))}
                >
                  {shows.length}
                </button>
              )}
            </li>
          );
        })}
        {emptiness && <NoFilm message={emptiness} />}
      </ul>
    </section>
  );
}

/** Enter chooses the first film that was found. */
export function FilmChooser({ desk, onChoose }: { desk: Desk; onChoose: (film: PlannedFilm) => void }) {
  const [typed, setTyped] = useState('');
  const { films, problem, isCurrent, emptiness } = useFilms(desk, typed, IN_DIALOG);
  return (
    <div class="films">
      <TextField
        label={text.film}
        name="movie_id"
        type="search"
        autocomplete="off"
        maxLength={100}
        value={typed}
        onChange={setTyped}
        onKeyDown={event => {
          if (event.key !== 'Enter') return;
          event.preventDefault();
          if (isCurrent && films[0]) onChoose(planned(films[0]));
        }}
      />
      <ul>
        {films.slice(0, IN_DIALOG).map(film => (
          <li key={film.id}>
            <button type="button" onClick={() => onChoose(planned(film))}>
              <strong>{film.title}</strong> <span class="soft">{about(film)}</span>
            </button>
          </li>
        ))}
        {emptiness && <NoFilm message={emptiness} />}
      </ul>
      <Note problem={problem} />
    </div>
  );
}
