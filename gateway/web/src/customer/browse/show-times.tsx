import type { Show } from '../../api/types.ts';
import { browse } from '../../text/browse.ts';
import { currencyOf } from '../../ui/country.ts';
import { hallAndFormat } from '../../ui/hall.ts';
import { clockTime } from '../../ui/time.ts';
import { roomOf } from './schedule.ts';

/** Links to shows, each with its time, its hall and whether there is room. */
export const ShowTimes = ({ shows }: { shows: Show[] }) => (
  <ul class="times">
    {shows.map(show => {
      const room = roomOf(show);
      return (
        <li key={show.id}>
          <a class={`time ${room}`} href={`/shows/${show.id}`}>
            <strong>{clockTime(show.starts_at_local, currencyOf(show))}</strong>
            <span>{room === 'plenty' ? hallAndFormat(show) : browse.room[room]}</span>
          </a>
        </li>
      );
    })}
  </ul>
);
