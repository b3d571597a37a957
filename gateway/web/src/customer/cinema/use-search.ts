import { useEffect, useState } from 'preact/hooks';

import { read } from '../../api/client.ts';
import type { Show } from '../../api/types.ts';
import { contains } from '../browse/filters.ts';

const TYPING_PAUSE_MS = 250;

/**
 * The ids of the films with this text in their title; undefined without a text. The server, which knows all titles of a film
 * and tolerates typing errors, is asked for its best matches only when no show matches.
 */
export function useSearch(q: string | undefined, shows: Show[], cinema: string): Set<string> | undefined {
  const [answer, setAnswer] = useState<{ q?: string; ids?: string[] }>({});
  const local = q ? shows.filter(show => contains(show.title, q)).map(show => show.movie_id) : undefined;
  const isMissing = local?.length === 0;
  useEffect(() => {
    if (!isMissing) return;
    const ask = () =>
      read('/v1/movies', { query: { q, showing_in: cinema } }).then(
        ({ items }) => setAnswer({ q, ids: items.map(({ id }) => id) }),
        () => undefined,
      );
    const timer = setTimeout(ask, TYPING_PAUSE_MS);
    return () => clearTimeout(timer);
  }, [q, isMissing]);
  return local && new Set(isMissing && answer.q === q ? answer.ids : local);
}
