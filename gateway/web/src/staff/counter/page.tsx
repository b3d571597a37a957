// Sells tickets at the counter. `?reservation=rsv_…` goes on with one that is not paid yet.

import { useMemo } from 'preact/hooks';

import { call, read } from '../../api/client.ts';
import { now } from '../../api/clock.ts';
import type { SeatLayout } from '../../api/types.ts';
import { followSeats } from '../../seat-map/feed.ts';
import { createHall, seatsKey } from '../../seat-map/seats.ts';
import { counter as text } from '../../text/counter.ts';
import { staff } from '../../text/staff.ts';
import { currencyOf } from '../../ui/country.ts';
import { type Loaded, useLoad } from '../../ui/hooks.ts';
import { idInAddress, setTitle } from '../../ui/mount.tsx';
import { ProblemPage } from '../../ui/problem.tsx';
import { saleEndsAt } from '../../ui/sale.ts';
import { ShowFacts } from '../../ui/show-facts.tsx';
import { clockTime, longDate } from '../../ui/time.ts';
import { ShiftBar } from '../frame/shift.tsx';
import { mountStaff } from '../frame/staff-page.tsx';
import { Sale } from './sale.tsx';

const id = idInAddress();
/** The unpaid reservation of the sale, which goes on with it after the show has moved. */
let earlier = new URLSearchParams(location.search).get('reservation') ?? undefined;
const feed = followSeats(id);

async function load(reload: () => void) {
  const path = { id };
  const [show, layout, held] = await Promise.all([
    read('/v1/shows/{id}', { path }),
    read('/v1/shows/{id}/seats', { path, query: { format: 'layout' } }) as Promise<SeatLayout>,
    earlier ? call('get', '/v1/reservations/{id}', { path: { id: earlier } }) : undefined,
  ]);
  feed.expect(layout.layout, reload);
  setTitle(`${text.title}: ${show.title}`);
  return { show, layout, held: held?.status === 'reserved' ? held : undefined };
}

function Counter() {
  const { data, problem, reload }: Loaded<Awaited<ReturnType<typeof load>>> = useLoad(() => load(() => void reload()));
  const seats = useMemo(() => data && seatsKey(data.show) + JSON.stringify(data.layout.seats), [data]);
  const hall = useMemo(() => data && createHall(data.layout.seats), [seats]);
  if (!data || !hall) return problem ? <ProblemPage problem={problem} retry={reload} /> : <div class="loading" />;
  const { show, held } = data;
  const isClosed = show.status === 'canceled' || saleEndsAt(show, 'counter') <= now();
  return (
    <article class="show">
      <header>
        <h1>{show.title}</h1>
        <p class="lead">
          {longDate(show.starts_at_local, currencyOf(show))},{' '}
          <strong>{clockTime(show.starts_at_local, currencyOf(show))}</strong> · {show.cinema_name}, {show.hall_name}
        </p>
        <ShowFacts show={show} />
        <ShiftBar cinema={show.cinema_id} />
      </header>
      {isClosed && <p class="notice">{staff.problems['not-on-sale']}</p>}
      <Sale
        key={seats}
        feed={feed}
        show={show}
        hall={hall}
        earlier={held}
        isClosed={isClosed}
        onHeld={id => (earlier = id)}
      />
    </article>
  );
}

mountStaff(text.title, Counter, { wide: true });
