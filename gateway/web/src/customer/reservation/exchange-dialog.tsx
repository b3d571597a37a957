// Exchanges paid tickets for other seats or another showing of the film. Pages load this script on demand.

import { useState } from 'preact/hooks';

import { once } from '../../api/attempt.ts';
import { call, read } from '../../api/client.ts';
import { now } from '../../api/clock.ts';
import { allPages } from '../../api/pages.ts';
import type { ReservedSeat, Show } from '../../api/types.ts';
import { isAnonymous, ticketTitle, wantedSeat } from '../../order/places.ts';
import { pricingOf } from '../../order/pricing.ts';
import type { Seat } from '../../seat-map/seats.ts';
import { exchange as text } from '../../text/exchange.ts';
import { freeSeating } from '../../text/free-seating.ts';
import { show as showText } from '../../text/show.ts';
import { Button } from '../../ui/button.tsx';
import { useLoad, useSubmit } from '../../ui/hooks.ts';
import { money } from '../../ui/money.ts';
import { ProblemNote } from '../../ui/problem.tsx';
import { saleEndsAt } from '../../ui/sale.ts';
import { dateAndTime } from '../../ui/time.ts';
import { Map } from '../show/map.tsx';
import { priceOf, usualCategory } from '../show/selection.ts';
import type { ExchangeProps } from './exchange.tsx';
import { SeatsDialog, type ShowAndHall, useLiveMap } from './seats-dialog.tsx';

type Props = ExchangeProps & { onClose: () => void };

export function ExchangeDialog(props: Props) {
  const { seats, show_id, total } = props.reservation;
  const [showId, setShowId] = useState(show_id);
  const [kept, setKept] = useState<string[]>([]);
  const shows = useLoad(() => showings(show_id, props.page.startsWith('/staff') ? 'counter' : 'online'));
  const old = seats.filter(({ seat }) => !kept.includes(seat));
  const toggle = (seat: string) =>
    setKept(kept.includes(seat) ? kept.filter(other => other !== seat) : [...kept, seat]);
  return (
    <SeatsDialog title={text.title} showId={showId} onClose={props.onClose}>
      {loaded => (
        <>
          {seats.length > 1 && (
            <fieldset>
              <legend>{text.which}</legend>
              {seats.map(({ seat }) => (
                <label key={seat}>
                  <input type="checkbox" checked={!kept.includes(seat)} onChange={() => toggle(seat)} />{' '}
                  {isAnonymous(seat) ? ticketTitle(seat, props.reservation) : seat}
                </label>
              ))}
            </fieldset>
          )}
          <div class="field">
            <label for="showing">{text.show}</label>
            <select id="showing" value={showId} onChange={event => setShowId(event.currentTarget.value)}>
              {(shows.data ?? [loaded.show]).map(show => (
                <option key={show.id} value={show.id}>
                  {dateAndTime(show.starts_at_local, total.currency)}, {show.hall_name}
                </option>
              ))}
            </select>
          </div>
          <ProblemNote problem={shows.problem} />
          {loaded.show.id === showId && old.length > 0 && <NewSeats key={showId} {...props} {...loaded} old={old} />}
        </>
      )}
    </SeatsDialog>
  );
}

/** A show, and the others of its film in the same cinema whose sale has not ended. */
async function showings(id: string, channel: 'online' | 'counter'): Promise<Show[]> {
  const own = await read('/v1/shows/{id}', { path: { id } });
  const items = await allPages(cursor =>
    read('/v1/shows', {
      query: {
        cinema_id: own.cinema_id,
        movie_id: own.movie_id,
        limit: 200,
        ...(channel === 'counter' && { running: true }),
        cursor,
      },
    }),
  );
  return [
    own,
    ...items.filter(show => show.id !== id && show.status === 'scheduled' && saleEndsAt(show, channel) > now()),
  ];
}

function NewSeats({ show, hall, old, reservation, page, onClose }: Props & ShowAndHall & { old: ReservedSeat[] }) {
  const { map, setMap, known } = useLiveMap({ show, hall });
  const [picked, setPicked] = useState<Seat[]>([]);
  const placeLike = ({ type }: ReservedSeat) => hall.seats.find(seat => seat.type === type) ?? hall.seats[0]!;
  const chosen = show.free_seating ? old.map(placeLike) : picked.slice(-old.length);
  const { prices } = pricingOf(show, reservation.customer_id ? 'online' : 'counter', page.startsWith('/staff'));
  const offered = { ...show, prices };
  const seats = chosen.map((seat, at) => {
    const { category } = old[at]!;
    return wantedSeat(seat, priceOf(offered, seat, category) ? category : usualCategory(offered));
  });
  const path = { id: reservation.id };
  const body = { show_id: show.id, seats, old_seats: old.map(({ seat }) => seat) };
  const choice = JSON.stringify(body);
  const quoted = useLoad(async () => {
    if (seats.length < old.length) return undefined;
    return {
      choice,
      ...(await call('post', '/v1/reservations/{id}/exchange', { path, query: { dry_run: true }, body })),
    };
  }, [choice]);
  // The amounts of an earlier choice must not be confirmed.
  const quote = quoted.data?.choice === choice ? quoted.data : undefined;
  const submit = useSubmit(async () => {
    const started = await once(`exchange.${path.id}`, body, key =>
      call('post', '/v1/reservations/{id}/exchange', { path, body, key }),
    );
    location.href = page + started.reservation_id!;
  });
  const pick = (seat: Seat) => {
    if (submit.busy) return;
    submit.reset();
    if (chosen.includes(seat)) setPicked(chosen.filter(other => other !== seat));
    else if (map?.statusOf(seat) === 'f') setPicked([...chosen, seat]);
  };
  const problem = submit.problem ?? quoted.problem;
  const hasFood =
    reservation.breakdown?.lines.some(({ kind }) => kind === 'item') && old.length === reservation.seats.length;
  return (
    <>
      <p>
        {show.free_seating ? freeSeating.exchange : text.how(old.length)} {hasFood && text.food}
      </p>
      {!show.free_seating && (
        <Map show={offered} hall={hall} chosen={chosen} known={known} onPick={pick} onReady={setMap} />
      )}
      <p role="status">
        {!show.free_seating && showText.chosen(chosen.map(seat => seat.name))}{' '}
        {quote && (
          <>
            {text.amounts(money(quote.total), money(quote.credit))} {quote.fee.amount > 0 && text.fee(money(quote.fee))}{' '}
            <strong>
              {quote.due.amount > 0
                ? text.due(money(quote.due))
                : quote.refund.amount > 0
                  ? text.refund(money(quote.refund))
                  : text.even}
            </strong>
          </>
        )}
      </p>
      <ProblemNote problem={problem} />
      <p class="actions">
        <Button primary busy={submit.busy} disabled={!quote} onClick={submit.run}>
          {text.confirm}
        </Button>
        <Button onClick={onClose}>{text.keep}</Button>
      </p>
    </>
  );
}
