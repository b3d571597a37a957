import { useState } from 'preact/hooks';

import { read } from '../../api/client.ts';
import { allPages } from '../../api/pages.ts';
import type { Show } from '../../api/types.ts';
import { useLoad } from '../../ui/hooks.ts';

export type Listing = ReturnType<typeof useShows>;

/** All shows of a list. The first days can be used while the pages of later ones arrive. `query` must not change. */
export function useShows(query: { cinema_id?: string; movie_id?: string; company_id?: string; all_regions?: boolean }) {
  const [sofar, setSofar] = useState<{ shows?: Show[]; lacksRegion?: boolean }>({});
  const { data, problem, reload } = useLoad(() => {
    // A show that is postponed meanwhile can be on two pages.
    const shows = new Map<string, Show>();
    return allPages(async cursor => {
      const page = await read('/v1/shows', { query: { ...query, limit: 200, cursor } });
      for (const show of page.items) shows.set(show.id, show);
      setSofar({ shows: [...shows.values()], lacksRegion: !!page.incomplete_regions?.length });
      return page;
    });
  });
  return { ...sofar, isLoading: !data && !problem, problem, reload };
}
