// The shows that are on sale at the counter on one day.

import { useEffect, useState } from 'preact/hooks';

import { call } from '../../api/client.ts';
import { now } from '../../api/clock.ts';
import { allPages } from '../../api/pages.ts';
import type { Cinema, Show } from '../../api/types.ts';
import { staff } from '../../text/staff.ts';
import { till as text } from '../../text/till.ts';
import { businessDay, dayName } from '../../ui/business-day.ts';
import { useLoad, useNow } from '../../ui/hooks.ts';
import { beginsAt, saleEndsAt } from '../../ui/sale.ts';
import { clockTime } from '../../ui/time.ts';
import { addDays, dayBounds } from '../frame/days.ts';
import { Note } from '../frame/note.tsx';
import { useEvery } from '../frame/use-every.ts';
import { type Desk, REFRESH_MS } from './desk.ts';
import { EMPTY, lineOf } from './draft.ts';
import { Paged } from './paged.tsx';

/** For so long after its start, the queue is probably still for this show. */
const LATE_MS = 10 * 60_000;

/** The shows of a day. Without a choice that is today, or else the next day that has any. */
async function load(cinema: Cinema, chosen: string | undefined): Promise<{ day: string; shows: Show[] }> {
  const { id, time_zone } = cinema;
  const today = businessDay(time_zone, now());
  const isLater = !!chosen && chosen > today;
  const list = (query: object) =>
    call('get', '/v1/cinemas/{id}/shows', { path: { id }, query: { limit: 200, ...query } });
  const isOnSale = (show: Show) =>
    show.visibility !== 'draft' && show.status !== 'canceled' && saleEndsAt(show, 'counter') > now();
  const day = isLater ? chosen : today;
  const { from, to } = dayBounds(time_zone, day);
  const shows = (await allPages(cursor => list({ to, cursor, ...(isLater ? { from } : { running: true }) }))).filter(
    isOnSale,
  );
  if (shows.length || chosen) return { day, shows };
  const next = (await allPages(cursor => list({ from: to, cursor }), isOnSale)).find(isOnSale);
  return next ? load(cinema, next.business_date) : { day, shows };
}

export type Programme = ReturnType<typeof useProgramme>;

export function useProgramme({ cinema, sold, draft }: Desk, first: Show | undefined) {
  const [chosenDay, chooseDay] = useState(first?.business_date);
  const [chosen, choose] = useState(first?.id);
  const { data, problem, reload, update } = useLoad(() => load(cinema, chosenDay), [chosenDay, sold?.basket.id]);
  useEvery(REFRESH_MS, reload);
  // After an advance sale, the next customer must not get tickets for that day by mistake.
  useEffect(() => {
    if (sold && !sold.isPrinted) chooseDay(undefined);
  }, [sold?.basket.id]);
  // Nor after a basket that was reserved or cleared.
  const isBegun = draft !== EMPTY;
  useEffect(() => (isBegun ? () => chooseDay(undefined) : undefined), [isBegun]);
  const time = useNow();
  const shows = data?.shows ?? [];
  const show =
    shows.find(({ id }) => id === (chosen ?? draft.shows.at(-1)?.show.id))
    ?? shows.find(show => beginsAt(show) + LATE_MS > time && show.availability.free > 0)
    ?? shows.at(-1);
  const today = businessDay(cinema.time_zone, time);
  const replace = (changed: Show) =>
    update(data => ({ ...data, shows: data.shows.map(show => (show.id === changed.id ? changed : show)) }));
  return { shows, show, choose, today, day: data?.day ?? today, chooseDay, isLoaded: !!data, problem, replace };
}

export function Shows({ desk, programme }: { desk: Desk; programme: Programme }) {
  const { shows, show: chosen, choose, day, today, chooseDay, problem } = programme;
  const { name, date } = dayName(day, today);
  const cells = shows.map(show => {
    const { free } = show.availability;
    const count = lineOf(desk.draft, show).tickets.length;
    const minutes = Math.floor((now() - beginsAt(show)) / 60_000);
    return (
      <button
        key={show.id}
        type="button"
        class="show-key"
        aria-pressed={show === chosen}
        onClick={() => choose(show.id)}
      >
        <span>
          <strong>{clockTime(show.starts_at_local)}</strong>
          <small>{minutes >= 0 ? text.runs(minutes) : !!show.delay_min && text.delayed(show.delay_min)}</small>
          {show.age_rating && <span class="rating">{show.age_rating.label}</span>}
        </span>
        <span>
          <b>{show.title}</b>
          {count > 0 && <span class="count">{count}</span>}
        </span>
        <span>
          <small>{show.hall_name}</small>
          <span class={free ? 'free' : 'free none'}>{free ? text.free(free) : text.soldOut}</span>
        </span>
      </button>
    );
  });
  return (
    <div class="shows">
      <div class={day === today ? 'pager day' : 'pager day later'}>
        <button
          type="button"
          aria-label={staff.dayBefore}
          disabled={day <= today}
          onClick={() => chooseDay(addDays(day, -1))}
        >
          ‹
        </button>
        <div>
          <b>{name}</b> <small>{date}</small>
          <input
            type="date"
            aria-label={staff.day}
            value={day}
            min={today}
            onClick={event => event.currentTarget.showPicker()}
            onChange={event => event.currentTarget.validity.valid && chooseDay(event.currentTarget.value || undefined)}
          />
        </div>
        <button type="button" aria-label={staff.dayAfter} onClick={() => chooseDay(addDays(day, 1))}>
          ›
        </button>
      </div>
      {programme.isLoaded ? !shows.length && <p class="nothing">{text.noShows}</p> : <Note problem={problem} />}
      <Paged class="show-keys" label={text.shows} cells={cells} current={chosen && shows.indexOf(chosen)} />
    </div>
  );
}
