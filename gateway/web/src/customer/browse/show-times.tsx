import type { Show } from '../../api/types.ts';
import { browse } from '../../text/browse.ts';
import { showFacts as factsText } from '../../text/show-facts.ts';
import { placeOf } from '../../ui/country.ts';
import { dotted, showFacts } from '../../ui/show-facts.tsx';
import { clockTime } from '../../ui/time.ts';
import { roomOf } from './schedule.ts';

/** Links to shows, each with its time, its hall, its version and whether there is room. */
export const ShowTimes = ({ shows }: { shows: Show[] }) => (
  <ul class="times">
    {shows.map(show => {
      const room = roomOf(show);
      const version = dotted(showFacts(show));
      return (
        <li key={show.id}>
          <a class={`time ${room}`} href={`/shows/${show.id}`}>
            <strong>{clockTime(show.starts_at_local, placeOf(show))}</strong>
            <span>{room === 'plenty' ? show.hall_name : browse.room[room]}</span>
            {!!show.delay_min && <span class="note">{factsText.delay(show.delay_min)}</span>}
            {version && <span class="version">{version}</span>}
            {show.note && <span class="note">{show.note}</span>}
          </a>
        </li>
      );
    })}
  </ul>
);
