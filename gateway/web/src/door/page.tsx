// The ticket scanner. It works without a network once a show has been opened with one.

import { useState } from 'preact/hooks';

import { now } from '../api/clock.ts';
import type { Cinema, Show } from '../api/types.ts';
import { useSaved } from '../customer/reservation/use-saved.ts';
import { showsOn } from '../staff/frame/lists.ts';
import { mountStaff } from '../staff/frame/staff-page.tsx';
import { door as text } from '../text/door.ts';
import { useLoad } from '../ui/hooks.ts';
import { ProblemPage } from '../ui/problem.tsx';
import { businessDay } from '../ui/business-day.ts';
import { clockTime } from '../ui/time.ts';
import { keptLists } from './memory.ts';
import { Scanner } from './scanner.tsx';
import { canVerify } from './token.ts';

const MINUTE_MS = 60_000;
/** The doors of a show are usually open this long after its start. */
const LATE_MINUTES = 30;

async function loadShows(cinema: Cinema): Promise<Show[]> {
  const shows = await showsOn(cinema, businessDay(cinema.time_zone, now()));
  return shows.filter(show => show.status === 'scheduled');
}

/** The shows whose tickets are on this device, of any cinema. */
async function savedShows(): Promise<Show[] | undefined> {
  const shows = (await keptLists()).map(({ show }) => show);
  return shows.length ? shows : undefined;
}

function Door({ cinema }: { cinema: Cinema }) {
  const { data, problem, reload } = useLoad(() => loadShows(cinema));
  const saved = useSaved(savedShows, !!data);
  const shows = data ?? saved;
  const verifies = useLoad(canVerify).data;
  const [chosen, choose] = useState(new URLSearchParams(location.search).get('show'));
  if (!shows) return problem ? <ProblemPage problem={problem} retry={reload} /> : <div class="loading" />;
  const current = shows.find(show => Date.parse(show.starts_at) > now() - LATE_MINUTES * MINUTE_MS);
  const id = chosen ?? current?.id ?? shows.at(-1)?.id;
  return (
    <article class="door">
      <h1 class="hidden">{text.title}</h1>
      {verifies === false && (
        <p class="notice bad" role="alert">
          {text.noSignatures}
        </p>
      )}
      {id ? (
        <>
          <select
            class="which"
            aria-label={text.show}
            value={id}
            onChange={event => {
              choose(event.currentTarget.value);
              history.replaceState(null, '', `?show=${event.currentTarget.value}`);
            }}
          >
            {!shows.some(show => show.id === id) && <option value={id}>{text.otherDay}</option>}
            {shows.map(show => (
              <option key={show.id} value={show.id}>
                {clockTime(show.starts_at_local)} {show.title}, {show.hall_name}
              </option>
            ))}
          </select>
          <Scanner key={id} showId={id} shows={shows} />
        </>
      ) : (
        <p class="lead">{text.noShows}</p>
      )}
    </article>
  );
}

mountStaff(text.title, Door, { wide: true });
