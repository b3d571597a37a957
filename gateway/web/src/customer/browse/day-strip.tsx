import { useLayoutEffect, useRef } from 'preact/hooks';

import { browse } from '../../text/browse.ts';
import { dayName } from '../../ui/business-day.ts';
import { format } from '../../ui/time.ts';
import { linkTo } from './address.ts';

interface Props {
  days: string[];
  withShows: string[];
  today: string;
  chosen: string;
  /** Whose formats apply; see `placeOf`. */
  place: string | undefined;
}

export function DayStrip({ days, withShows, today, chosen, place }: Props) {
  const strip = useRef<HTMLElement>(null);
  // `scrollIntoView` would also move the page.
  useLayoutEffect(() => {
    const host = strip.current!;
    const link = host.querySelector<HTMLElement>('[aria-current]');
    if (link) host.scrollLeft = link.offsetLeft - (host.clientWidth - link.offsetWidth) / 2;
  }, [chosen]);
  return (
    <nav ref={strip} class="days strip" aria-label={browse.days}>
      {days.map(day => {
        const { name, date } = dayName(day < today ? today : day, today, place);
        return (
          <a
            key={day}
            class={withShows.includes(day) ? '' : 'none'}
            aria-current={day === chosen ? 'date' : undefined}
            {...linkTo({ day })}
          >
            <strong>
              {day < today ? browse.tonight : day === today ? name : format(new Date(day), { weekday: 'short' })}
            </strong>{' '}
            {date}
          </a>
        );
      })}
    </nav>
  );
}
