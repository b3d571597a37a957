import { call } from '../../api/client.ts';
import { seatList } from '../../order/places.ts';
import { bookings as text } from '../../text/bookings.ts';
import { useLoad } from '../../ui/hooks.ts';
import { ProblemPage } from '../../ui/problem.tsx';
import { dateAndTime } from '../../ui/time.ts';
import { personOf } from './person.ts';

const asReference = (typed: string) => typed.replace(/[\s-]/g, '').toUpperCase();

/** The bookings of all shows that match a name, an address or a phone number. A code opens its booking. */
export function SearchResults({ q }: { q: string }) {
  const { data, problem, reload } = useLoad(async () => {
    const found = await call('post', '/v1/reservations/search', { body: { q } });
    if (found.items.some(({ reference }) => reference === asReference(q))) {
      // Otherwise the back button would open the booking again.
      history.replaceState(null, '');
      location.assign(`?reference=${asReference(q)}`);
    }
    return found;
  });
  if (!data) return problem ? <ProblemPage problem={problem} retry={reload} /> : <div class="loading" />;
  const { items, truncated, accounts_unavailable, incomplete_regions } = data;
  return (
    <section>
      {accounts_unavailable && <p class="notice">{text.accountsUnavailable}</p>}
      {incomplete_regions.length > 0 && <p class="notice">{text.missingRegions(incomplete_regions)}</p>}
      {truncated && <p class="notice">{text.truncated}</p>}
      <p class="lead" role="status">
        {items.length ? text.foundCount(items.length) : text.noMatch}
      </p>
      <ul class="matches">
        {items.map(reservation => {
          const { id, reference, status, show, seats, total } = reservation;
          return (
            <li key={id}>
              <a href={`?reservation=${id}`}>{reference}</a>
              <span class={`state ${status}`}>{text.states[status]}</span>
              <span>{personOf(reservation).join(', ')}</span>
              <span class="soft">
                {show.title}, {dateAndTime(show.starts_at_local, total.currency)}, {show.cinema_name},{' '}
                {seatList(seats, ' ')}
              </span>
            </li>
          );
        })}
      </ul>
    </section>
  );
}
