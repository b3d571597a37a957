import { useState } from 'preact/hooks';

import { read } from '../../api/client.ts';
import { now } from '../../api/clock.ts';
import { allPages } from '../../api/pages.ts';
import type { Cinema, Film, Show } from '../../api/types.ts';
import { delay } from '../../text/delay.ts';
import { foyer } from '../../text/foyer.ts';
import { staff as text } from '../../text/staff.ts';
import { useLoad, useNow } from '../../ui/hooks.ts';
import { Poster } from '../../ui/poster/index.tsx';
import { ProblemPage } from '../../ui/problem.tsx';
import { beginsAt, saleEndsAt } from '../../ui/sale.ts';
import { businessDay, dayName } from '../../ui/business-day.ts';
import { clockTime } from '../../ui/time.ts';
import { canBeDelayed, DelayDialog } from '../delay/dialog.tsx';
import { DemandOfCinema } from '../demand/of-cinema.tsx';
import { DayChooser } from '../frame/day-chooser.tsx';
import { localTime } from '../frame/days.ts';
import { showsOn } from '../frame/lists.ts';
import { Occupancy } from '../frame/occupancy.tsx';
import { ShiftBar } from '../frame/shift.tsx';
import { mountStaff } from '../frame/staff-page.tsx';
import { useEvery } from '../frame/use-every.ts';
import { isPlanner } from '../frame/workplace.ts';
import { Checklist, Welcome } from './checklist.tsx';

const REFRESH_MS = 20_000;

function Today({ cinema }: { cinema: Cinema }) {
  // A page that stays open goes on with the next day.
  const today = businessDay(cinema.time_zone, useNow());
  const [chosen, choose] = useState<string>();
  const [delayed, setDelayed] = useState<Show>();
  const day = chosen ?? today;
  const { data: shows, problem, reload, update } = useLoad(() => showsOn(cinema, day), [day]);
  const { data: films } = useLoad(() =>
    allPages(cursor => read('/v1/movies', { query: { showing_in: cinema.id, limit: 200, cursor } })),
  );
  useEvery(REFRESH_MS, reload);
  const { name, date } = dayName(day, today);
  return (
    <>
      <header class="section-head">
        <h1 class="staff-title">
          {name}, {date}
        </h1>
        <DayChooser day={day} today={today} onChoose={choose} />
      </header>
      {isPlanner() && <Checklist cinema={cinema} />}
      <ShiftBar cinema={cinema.id} />
      {shows ? (
        <>
          <Summary shows={shows.filter(show => show.status === 'scheduled')} />
          <ul class="slots">
            {shows.map(show => (
              <Slot
                key={show.id}
                show={show}
                film={films?.find(({ id }) => id === show.movie_id)}
                onDelay={() => setDelayed(show)}
              />
            ))}
          </ul>
          <DemandOfCinema id={cinema.id} />
          <p class="actions">
            <a href={`/foyer/${cinema.id}`} target="_blank" rel="noreferrer">
              {foyer.open}
            </a>
          </p>
          {delayed && (
            <DelayDialog
              show={delayed}
              onChanged={changed => update(all => all.map(show => (show.id === changed.id ? changed : show)))}
              onClose={() => setDelayed(undefined)}
            />
          )}
        </>
      ) : problem ? (
        <ProblemPage problem={problem} retry={reload} />
      ) : (
        <div class="loading" />
      )}
    </>
  );
}

function Summary({ shows }: { shows: Show[] }) {
  if (!shows.length) return <p class="lead">{text.noShows}</p>;
  const total = (count: 'sold' | 'total') => shows.reduce((sum, { availability }) => sum + availability[count], 0);
  return (
    <p class="lead">
      {text.shows(shows.length)}, <strong>{text.sold(total('sold'), total('total'))}</strong>
    </p>
  );
}

function Slot({ show, film, onDelay }: { show: Show; film: Film | undefined; onDelay: () => void }) {
  const { id, title, movie_id, hall_name, time_zone } = show;
  const isOver = Date.parse(show.ends_at) < now();
  const hasBegun = beginsAt(show) <= now();
  const isCanceled = show.status === 'canceled';
  return (
    <li class={isOver || isCanceled ? 'slot past' : 'slot'}>
      <Poster film={film ?? { id: movie_id, title }} />
      <p class="when">
        <time dateTime={show.starts_at}>{clockTime(show.starts_at_local)}</time>
        <span>– {clockTime(localTime(time_zone, show.ends_at))}</span>
      </p>
      <div class="what">
        <h2>{title}</h2>
        <p class="soft">
          {hall_name}
          {show.visibility === 'private' && ` · ${text.private}`}
          {isCanceled ? ` · ${text.canceled}` : hasBegun && !isOver && ` · ${text.running}`}
          {!isCanceled && !!show.delay_min && <strong> · {delay.late(show.delay_min)}</strong>}
          {canBeDelayed(show, now()) && (
            <>
              {' · '}
              <button type="button" class="link" aria-label={delay.title(title)} onClick={onDelay}>
                {delay.open}
              </button>
            </>
          )}
        </p>
      </div>
      <Occupancy seats={show.availability} />
      <p class="actions">
        {!isCanceled && now() < saleEndsAt(show, 'counter') && (
          <a class="button primary" href={`/staff/till?show=${id}`} aria-label={text.sellFor(title)}>
            {text.sell}
          </a>
        )}
        {!isCanceled && !isOver && (
          <a class="button" href={`/staff/door?show=${id}`} aria-label={text.admitTo(title)}>
            {text.admit}
          </a>
        )}
        <a class="button" href={`/staff/bookings?show=${id}`} aria-label={text.bookingsOf(title)}>
          {text.pages.bookings}
        </a>
      </p>
    </li>
  );
}

mountStaff(text.pages.overview, Today, { Empty: Welcome });
