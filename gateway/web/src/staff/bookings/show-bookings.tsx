import { useState } from 'preact/hooks';

import { call, read } from '../../api/client.ts';
import { DemandOfShow } from '../demand/of-show.tsx';
import { allPages } from '../../api/pages.ts';
import type { Reservation } from '../../api/types.ts';
import { seatList } from '../../order/places.ts';
import { bookings as text } from '../../text/bookings.ts';
import { currencyOf } from '../../ui/country.ts';
import { useLoad } from '../../ui/hooks.ts';
import { money } from '../../ui/money.ts';
import { ProblemPage } from '../../ui/problem.tsx';
import { dateAndTime } from '../../ui/time.ts';
import { personOf } from './person.ts';

/** Whether a word of the booking begins with the text. */
const matches = (reservation: Reservation, wanted: string) =>
  [reservation.reference, ...personOf(reservation), ...reservation.seats.map(({ seat }) => seat)].some(text =>
    ` ${text.toLowerCase()}`.includes(` ${wanted.trim().toLowerCase()}`),
  );

/** All bookings of a show. Expired ones are left out. */
export function ShowBookings({ showId }: { showId: string }) {
  const [wanted, setWanted] = useState('');
  const { data, problem, reload } = useLoad(async () => {
    const path = { id: showId };
    const [show, reservations] = await Promise.all([
      read('/v1/shows/{id}', { path }),
      allPages(cursor => call('get', '/v1/shows/{id}/reservations', { path, query: { limit: 200, cursor } })),
    ]);
    return { show, reservations: reservations.filter(({ status }) => status !== 'expired') };
  });
  if (!data) return problem ? <ProblemPage problem={problem} retry={reload} /> : <div class="loading" />;
  const { show, reservations } = data;
  return (
    <section>
      <header class="section-head">
        <h2>
          {show.title}, {dateAndTime(show.starts_at_local, currencyOf(show))}
        </h2>
        <input
          type="search"
          aria-label={text.filter}
          placeholder={text.filter}
          value={wanted}
          onInput={event => setWanted(event.currentTarget.value)}
        />
      </header>
      <DemandOfShow id={showId} />
      {!reservations.length && <p class="lead">{text.none}</p>}
      <ul class="found">
        {reservations
          .filter(reservation => matches(reservation, wanted))
          .map(reservation => ({ ...reservation, person: personOf(reservation) }))
          .map(({ id, reference, status, seats, total, person }) => (
            <li key={id}>
              <a href={`?reference=${reference}`}>{reference}</a>
              <span>{seatList(seats)}</span>
              <span class="soft">{person.join(', ')}</span>
              <span class={`state ${status}`}>{text.states[status]}</span>
              <span class="number">{money(total)}</span>
            </li>
          ))}
      </ul>
    </section>
  );
}
