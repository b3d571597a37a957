import { useState } from 'preact/hooks';

import { read } from '../../api/client.ts';
import type { Cinema, Film } from '../../api/types.ts';
import { timetable as text } from '../../text/timetable.ts';
import { useLoad } from '../../ui/hooks.ts';
import { runtime } from '../../ui/runtime.ts';
import { Note } from '../frame/note.tsx';

const SHOWN = 6;

interface Props {
  cinema: Cinema;
  film: Film | undefined;
  onChoose: (film: Film | undefined) => void;
}

/** Proposes what the cinema or else its region is showing, and searches the whole catalogue. */
export function FilmChooser({ cinema, film, onChoose }: Props) {
  const [wanted, setWanted] = useState('');
  const { data, problem } = useLoad(async () => {
    const find = async (query: object) => (await read('/v1/movies', { query: { ...query, limit: SHOWN } })).items;
    if (wanted.trim()) return find({ q: wanted.trim() });
    const here = await find({ showing_in: cinema.id });
    return here.length ? here : find({ showing_in: cinema.region });
  }, [wanted]);
  if (film) {
    return (
      <p class="film">
        <strong>{film.title}</strong> {film.runtime_min && <span class="soft">{runtime(film.runtime_min)}</span>}
        <button type="button" class="link" onClick={() => onChoose(undefined)}>
          {text.otherFilm}
        </button>
      </p>
    );
  }
  return (
    <div class="field films">
      <label for="film">{text.film}</label>
      <input
        id="film"
        type="search"
        autocomplete="off"
        autofocus
        value={wanted}
        onInput={event => setWanted(event.currentTarget.value)}
      />
      <ul>
        {data?.map(film => (
          <li key={film.id}>
            <button type="button" onClick={() => onChoose(film)}>
              <strong>{film.title}</strong>{' '}
              <span class="soft">
                {[film.release_date?.slice(0, 4), film.runtime_min && runtime(film.runtime_min)]
                  .filter(Boolean)
                  .join(', ')}
              </span>
            </button>
          </li>
        ))}
        {data?.length === 0 && wanted.trim() && <li class="soft">{text.noFilm}</li>}
      </ul>
      <Note problem={problem} />
    </div>
  );
}
