// Loads the halls, and the published shows of a week and of the one before.

import { call, read } from '../../api/client.ts';
import { allPages } from '../../api/pages.ts';
import type { Cinema, Show } from '../../api/types.ts';
import { useLoad } from '../../ui/hooks.ts';
import { addDays, dayBounds } from '../frame/days.ts';
import { useEvery } from '../frame/use-every.ts';

/** Colleagues plan too, and tickets are sold. */
const REFRESH_MS = 20_000;
const ATTEMPTS = 8;
const PAUSE_MS = 400;

export type Programme = ReturnType<typeof useProgramme>;

export function useProgramme({ id, time_zone }: Cinema, week: string) {
  const range = { from: dayBounds(time_zone, addDays(week, -7)).from, to: dayBounds(time_zone, addDays(week, 6)).to };
  const list = () =>
    allPages(cursor =>
      call('get', '/v1/cinemas/{id}/shows', { path: { id }, query: { ...range, limit: 200, cursor } }),
    );
  const loaded = useLoad(async () => {
    const [{ halls }, shows] = await Promise.all([read('/v1/cinemas/{id}', { path: { id } }), list()]);
    return { halls, shows, week };
  }, [week]);
  useEvery(REFRESH_MS, loaded.reload);
  return {
    ...loaded,
    range,
    /** Shows the response to a change, which the list may contain only later. */
    put: (show: Show) =>
      loaded.update(data => ({ ...data, shows: [...data.shows.filter(({ id }) => id !== show.id), show] })),
    /** Loads the list until it has a change. After a few seconds it leaves that to the next refresh. */
    async follow(hasChange: (shows: Show[]) => boolean): Promise<void> {
      for (let attempt = 1; attempt <= ATTEMPTS; attempt++) {
        const shows = await list().catch(() => undefined);
        if (!shows) return;
        if (hasChange(shows) || attempt === ATTEMPTS) return loaded.update(data => ({ ...data, shows }));
        await new Promise(done => setTimeout(done, PAUSE_MS));
      }
    },
  };
}
