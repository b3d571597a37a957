import { useMemo } from 'preact/hooks';

import { call, read } from '../../api/client.ts';
import { now } from '../../api/clock.ts';
import { stored } from '../../api/storage.ts';
import type { SeatLayout, Show } from '../../api/types.ts';
import { followSeats } from '../../seat-map/feed.ts';
import { createHall, seatsKey } from '../../seat-map/seats.ts';
import { show as text } from '../../text/show.ts';
import { currencyOf } from '../../ui/country.ts';
import { FilmPicture } from '../../ui/film-picture.tsx';
import { type Loaded, useLoad } from '../../ui/hooks.ts';
import { idInAddress, mountWithoutSession, setTitle } from '../../ui/mount.tsx';
import { ProblemPage } from '../../ui/problem.tsx';
import { saleEndsAt } from '../../ui/sale.ts';
import { clockTime, dateAndTime, longDate, setPageCurrency } from '../../ui/time.ts';
import { Choice } from './choice.tsx';
import { Places, ShowFacts, StillHeld } from './lazy.tsx';

/** `?change=rsv_…` selects new seats for an unpaid reservation. */
const changed = new URLSearchParams(location.search).get('change');
const id = idInAddress();
const FACTS = [
  'age_rating',
  'audio_language',
  'subtitle_language',
  'note',
  'advertising_min',
  'interval_min',
  'delay_min',
] as const;
const feed = followSeats(id);
// The browser may restore the page from its back/forward cache with outdated seats.
addEventListener('pageshow', event => {
  if (event.persisted) location.reload();
});

/** The show with the prices that customers pay. The code for terms is loaded during the request for the layout. */
async function loadShow() {
  const show = await read('/v1/shows/{id}', { path: { id } });
  const pricing = show.terms ? (await import('../../order/pricing.ts')).pricingOf(show, 'online') : undefined;
  return [{ ...show, prices: (pricing ?? show).prices }, pricing] as const;
}

async function load(reload: () => void) {
  const path = { id };
  const [[show, pricing], layout, change] = await Promise.all([
    loadShow(),
    read('/v1/shows/{id}/seats', { path, query: { format: 'layout' } }) as Promise<SeatLayout>,
    changed ? call('get', '/v1/reservations/{id}', { path: { id: changed } }) : undefined,
  ]);
  // The device's clock may be wrong. A second response, which is not part of the HTML, has the server's time.
  if (whyClosed(show)) await read('/v1/shows/{id}', { path });
  feed.expect(layout.layout, reload);
  setPageCurrency(currencyOf(show), show.country);
  setTitle(`${show.title}, ${dateAndTime(show.starts_at_local)}`);
  return { show, pricing, layout, change };
}

function ShowPage() {
  const { data, problem, reload }: Loaded<Awaited<ReturnType<typeof load>>> = useLoad(() => load(() => void reload()));
  const seats = useMemo(() => data && seatsKey(data.show) + JSON.stringify(data.layout.seats), [data]);
  const hall = useMemo(() => data && createHall(data.layout.seats), [seats]);
  if (problem && !data) {
    feed.close();
    return <ProblemPage problem={problem} retry={() => location.reload()} />;
  }
  if (!data || !hall) return <div class="loading" />;
  const { show, change } = data;
  const closed = whyClosed(show);
  const Seats = show.free_seating ? Places : Choice;
  const hasFacts = FACTS.some(name => show[name]) || !!show.attributes?.length;
  return (
    <article class="show">
      <header class="pictured">
        <FilmPicture showId={show.id} show={show} />
        <h1>
          <a href={`/films/${show.movie_id}`}>{show.title}</a>
        </h1>
        <p class="lead">
          <time dateTime={show.starts_at}>
            {longDate(show.starts_at_local)}, <strong>{clockTime(show.starts_at_local)}</strong>
          </time>
          {' · '}
          <a href={`/cinemas/${show.cinema_id}`}>{show.cinema_name}</a>, {show.hall_name}
        </p>
        {hasFacts && <ShowFacts show={show} full />}
      </header>
      {closed && <p class="notice">{closed}</p>}
      {!change && !!stored('sessionStorage', `held.${id}`) && <StillHeld showId={show.id} />}
      <Seats key={seats} feed={feed} show={show} pricing={data.pricing} hall={hall} change={change} closed={!!closed} />
    </article>
  );
}

function whyClosed(show: Show): string | undefined {
  if (show.status === 'canceled') return text.canceled;
  if (saleEndsAt(show, 'online') < now()) return text.started;
  if (show.on_sale_at && Date.parse(show.on_sale_at) > now()) return text.onSaleFrom(show.on_sale_at);
  return undefined;
}

mountWithoutSession(ShowPage);
