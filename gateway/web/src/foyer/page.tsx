// A screen in the foyer, which nobody operates: it needs no session, and never stops asking.

import { useEffect, useState } from 'preact/hooks';

import { read } from '../api/client.ts';
import { now } from '../api/clock.ts';
import type { Show } from '../api/types.ts';
import { foyer as text } from '../text/foyer.ts';
import { useLoad } from '../ui/hooks.ts';
import { idInAddress, mountWithoutSession, setTitle } from '../ui/mount.tsx';
import { beginsAt } from '../ui/sale.ts';
import { dotted, showFacts } from '../ui/show-facts.tsx';
import { clockTime, format, longDate, setPageCurrency } from '../ui/time.ts';
import { pagesOf } from './board.ts';

const REFRESH_MS = 15_000;
/** A request ends before the next one begins, also on a connection that has gone silent. */
const PATIENCE_MS = 10_000;
const PAGE_MS = 12_000;
const ROWS = { landscape: 7, portrait: 10 };

const id = idInAddress();

function request() {
  const signal = AbortSignal.timeout(PATIENCE_MS);
  const answers = Promise.all([
    read('/v1/cinemas/{id}', { path: { id }, signal }),
    read('/v1/shows', { query: { cinema_id: id, running: true, limit: 100 }, signal }),
  ]);
  // The client notices the signal only after its pause between two attempts.
  const timeout = new Promise<never>((_, fail) => signal.addEventListener('abort', () => fail(new Error('no answer'))));
  return Promise.race([answers, timeout]);
}

function Foyer() {
  const { data, problem, reload } = useLoad(request);
  const [time, setTime] = useState(now);
  useEffect(() => {
    const [refresh, tick] = [() => void reload(), () => setTime(now())];
    setInterval(refresh, REFRESH_MS);
    addEventListener('online', refresh);
    setInterval(tick, 1000);
    addEventListener('resize', tick);
  }, []);
  if (!data) return problem ? <h1>{problem.status === 404 ? text.unknown : text.offline}</h1> : <div class="loading" />;

  const [cinema, { items }] = data;
  setPageCurrency(cinema.currency, cinema.country);
  setTitle(cinema.name);
  const rows = innerWidth > innerHeight ? ROWS.landscape : ROWS.portrait;
  const pages = pagesOf(items, time, rows);
  const page = Math.floor(time / PAGE_MS) % pages.length;
  const shows = pages[page];
  return (
    <>
      <header>
        <h1>{cinema.name}</h1>
        <p>{format(new Date(time), { hour: 'numeric', minute: '2-digit', timeZone: cinema.time_zone })}</p>
      </header>
      <p class="day">
        <span>{shows ? longDate(`${shows[0]!.business_date}T12:00:00`) : text.none}</span>
        <strong role="status">{problem && text.offline}</strong>
        <span>{pages.length > 1 && `${page + 1} / ${pages.length}`}</span>
      </p>
      <ul style={{ '--rows': rows }}>
        {shows?.map(show => (
          <Line key={show.id} show={show} hasBegun={beginsAt(show) <= time} isCurrent={!problem} />
        ))}
      </ul>
    </>
  );
}

function Line({ show, hasBegun, isCurrent }: { show: Show; hasBegun: boolean; isCurrent: boolean }) {
  const { starts_at_local, expected_start_local, age_rating, availability } = show;
  const isCanceled = show.status === 'canceled';
  const seats = availability.free ? text.free(availability.free) : <b>{text.soldOut}</b>;
  return (
    <li class={isCanceled ? 'canceled' : ''}>
      <p class="when">
        <time>{clockTime(expected_start_local ?? starts_at_local)}</time>
        {!isCanceled && (
          <small>
            {hasBegun ? text.begun : expected_start_local && <b>{text.instead(clockTime(starts_at_local))}</b>}
          </small>
        )}
      </p>
      <div>
        <h2>{show.title}</h2>
        <small>
          {age_rating && <span class="rating">{age_rating.label}</span>} {dotted(showFacts(show))}
        </small>
      </div>
      <p class="where">
        <strong>{show.hall_name}</strong>
        <small>{isCanceled ? <b>{text.canceled}</b> : isCurrent && seats}</small>
      </p>
    </li>
  );
}

mountWithoutSession(Foyer);
