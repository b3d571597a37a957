import { useEffect, useState } from 'preact/hooks';

import { read } from '../../api/client.ts';
import type { Film, Show } from '../../api/types.ts';
import { browse } from '../../text/browse.ts';
import { placeOf } from '../../ui/country.ts';
import { Poster } from '../../ui/poster/index.tsx';
import { clockTime } from '../../ui/time.ts';
import { filmFacts } from '../browse/film-facts.tsx';

const TYPING_PAUSE_MS = 250;

interface Props {
  films: Film[];
  shows: Show[];
  region: string | undefined;
}

/** Shows the films of the selected day. A search covers all days. */
export function FilmGrid({ films, shows, region }: Props) {
  const [text, setText] = useState('');
  const found = useSearch(text.trim(), films, region);
  const showsOf = Map.groupBy(shows, show => show.movie_id);
  const listed = text.trim() ? found : films.filter(film => showsOf.has(film.id));
  return (
    <>
      <input
        class="search"
        type="search"
        value={text}
        placeholder={browse.search}
        aria-label={browse.search}
        onInput={event => setText(event.currentTarget.value)}
      />
      <ul class="films">
        {listed.map(film => {
          const first = showsOf.get(film.id)?.[0];
          return (
            <li key={film.id}>
              <a href={`/films/${film.id}`}>
                <Poster film={film} />
                <h3>{film.title}</h3>
                <p>{filmFacts({ ...film, release_date: null })}</p>
                {first && (
                  <p class="from">
                    {browse.fromTime(clockTime(first.starts_at_local, placeOf(first)), showsOf.get(film.id)!.length)}
                  </p>
                )}
              </a>
            </li>
          );
        })}
      </ul>
      {!listed.length && <p class="empty">{text ? browse.nothingFound : browse.noShows}</p>}
    </>
  );
}

/** Searches the loaded films. The server, which tolerates typing errors, is needed only when none matches. */
function useSearch(text: string, films: Film[], region: string | undefined): Film[] {
  const [answer, setAnswer] = useState<{ text: string; films: Film[] }>({ text: '', films: [] });
  const local = films.filter(film => film.title.toLocaleLowerCase().includes(text.toLocaleLowerCase()));
  const missing = text.length > 2 && local.length === 0;
  useEffect(() => {
    if (!missing || !region) return;
    const timer = setTimeout(async () => {
      const { items } = await read('/v1/movies', { query: { q: text, showing_in: region, limit: 24 } });
      setAnswer({ text, films: items });
    }, TYPING_PAUSE_MS);
    return () => clearTimeout(timer);
  }, [text, missing, region]);
  return missing && answer.text === text ? answer.films : local;
}
