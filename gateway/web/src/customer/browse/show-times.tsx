import type { Show } from '../../api/types.ts';
import { browse } from '../../text/browse.ts';
import { showFacts as factsText } from '../../text/show-facts.ts';
import { placeOf } from '../../ui/country.ts';
import { dotted, showFacts } from '../../ui/show-facts.tsx';
import { clockTime } from '../../ui/time.ts';
import { roomOf } from './schedule.ts';

/** Links to shows, with one line for each version. */
export const ShowTimes = ({ shows }: { shows: Show[] }) => (
  <ul class="times">
    {[...Map.groupBy(shows, show => dotted(showFacts(show)))].map(([version, shows]) => (
      <li key={version}>
        {shows.map(show => (
          <Time key={show.id} show={show} version={version} />
        ))}
        {version && <p aria-hidden="true">{version}</p>}
      </li>
    ))}
  </ul>
);

/** A full show stays a link, because its page has the waiting list. */
function Time({ show, version }: { show: Show; version: string }) {
  const room = roomOf(show);
  return (
    <a class={`time ${room}`} href={`/shows/${show.id}`}>
      <strong>{clockTime(show.starts_at_local, placeOf(show))}</strong>
      {room === 'plenty' ? <span class="hall">{show.hall_name}</span> : <span>{browse.room[room]}</span>}
      {!!show.delay_min && <span class="note">{factsText.delay(show.delay_min)}</span>}
      {show.note && <span class="note">{show.note}</span>}
      <span class="hidden">{version}</span>
    </a>
  );
}
