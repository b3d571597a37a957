// Choosing a number of tickets for a show with free seating. The page loads this script only for such a show.

import { useEffect, useState } from 'preact/hooks';

import { resume, visitor } from '../../api/session.ts';
import { store, stored } from '../../api/storage.ts';
import type { SeatType } from '../../api/types.ts';
import { PLACE_TYPES, usePlaces } from '../../seat-map/places.ts';
import type { Status } from '../../seat-map/seats.ts';
import { freeSeating as text } from '../../text/free-seating.ts';
import { show as showText } from '../../text/show.ts';
import { Button } from '../../ui/button.tsx';
import { categoryName } from '../../ui/category.ts';
import { useSubmit } from '../../ui/hooks.ts';
import { money, sum } from '../../ui/money.ts';
import { ProblemNote } from '../../ui/problem.tsx';
import type { ChoiceProps } from './choice.tsx';
import { ContactDialog } from './contact-dialog.tsx';
import { changeTo, hold } from './reserve.ts';
import { usualParty } from './selection.ts';
import { SoldOut } from './sold-out.tsx';

/** The most that one request can reserve. */
const MOST = 100;

interface Place {
  type: SeatType;
  category: string;
}

export function Places({ feed, show, pricing, hall, change, closed }: ChoiceProps) {
  const slot = `places.${show.id}`;
  const priceOf = ({ type, category }: Place) =>
    show.prices.find(price => price.seat_type === type && price.category === category)?.amount;
  // Whoever comes back from the payment holds places already.
  const usual = closed || stored('sessionStorage', `held.${show.id}`) ? [] : usualParty(show);
  const [chosen, setChosen] = useState(() =>
    (
      change?.seats
      ?? stored<Place[]>('sessionStorage', slot)
      ?? usual.map((category): Place => ({ type: 'standard', category }))
    )
      .map(({ type, category }) => ({ type, category }))
      .filter(priceOf),
  );
  const [known, setKnown] = useState(false);
  const [needsContact, setNeedsContact] = useState(false);
  const places = usePlaces(hall);
  useEffect(
    () =>
      feed.listen({
        snapshot(letters) {
          places.setStatuses(letters);
          setKnown(true);
        },
        change(changes) {
          for (const { seat: name, status } of changes) {
            const seat = hall.byName.get(name);
            if (seat) places.setStatus(seat, status[0] as Status);
          }
        },
        live: () => undefined,
      }),
    [feed, hall],
  );

  const { busy, problem, run, reset } = useSubmit(async () => {
    const reservation = change ? await changeTo(change.id, chosen) : await hold(show.id, { seats: chosen });
    store('sessionStorage', slot, undefined);
    location.href = `/reservations/${reservation.id}`;
    // The button stays busy until the next page is there.
    await new Promise(() => undefined);
  });
  const choose = (next: Place[]) => {
    reset();
    setChosen(next);
    if (!change) store('sessionStorage', slot, next);
  };
  const ofType = (all: Place[], type: SeatType) => all.filter(place => place.type === type).length;
  const left = (type: SeatType) => places.all(type, 'f').length + ofType(change?.seats ?? [], type);
  // During the request, the visitor's own places become held.
  const hasTooMany = known && !busy && PLACE_TYPES.some(type => ofType(chosen, type) > left(type));
  const isFull = chosen.length >= Math.min(MOST, show.max_seats_per_customer ?? MOST);
  const seats = chosen.map(({ type, category }) => ({ seat: { type }, category }));
  const total = pricing?.total(seats) ?? sum(chosen.flatMap(place => priceOf(place) ?? []));

  const steppers = (type: (typeof PLACE_TYPES)[number]) =>
    show.prices
      .filter(price => price.seat_type === type)
      .map(({ category, amount }) => {
        const name = categoryName(category, show.terms);
        const label = `${text.types[type]}, ${name}`;
        const own = chosen.filter(place => place.type === type && place.category === category);
        const isLast = closed || isFull || !known || ofType(chosen, type) >= left(type);
        return (
          <li key={category}>
            <span>{name}</span>
            <span class="price">{money(amount)}</span>
            <div class="stepper" role="group" aria-label={label}>
              <button
                type="button"
                aria-label={text.fewer(label)}
                disabled={!own.length}
                onClick={() => choose(chosen.filter(place => place !== own[0]))}
              >
                −
              </button>
              <output aria-live="polite">{own.length}</output>
              <button
                type="button"
                aria-label={text.more(label)}
                disabled={isLast}
                onClick={() => choose([...chosen, { type, category }])}
              >
                +
              </button>
            </div>
          </li>
        );
      });
  const count = (type: SeatType) => known && <span class="soft">{text.left(left(type))}</span>;
  return (
    <section class="places order" aria-labelledby="places">
      <h2 id="places">
        {text.title} {count('standard')}
      </h2>
      {!closed && <p>{text.how}</p>}
      <ul>{steppers('standard')}</ul>
      {hall.seats.some(seat => seat.type === 'accessible') && (
        <details open={ofType(chosen, 'accessible') > 0 || undefined}>
          <summary>
            {text.types.accessible} {count('accessible')}
          </summary>
          <ul>{steppers('accessible')}</ul>
        </details>
      )}
      {pricing?.notes(seats).map(note => (
        <p key={note} class="hint">
          {note}
        </p>
      ))}
      {isFull && <p class="hint">{showText.limit(chosen.length)}</p>}
      {hasTooMany && ofType(chosen, 'standard') > left('standard') ? (
        <SoldOut showId={show.id} free={left('standard')} wanted={ofType(chosen, 'standard')} />
      ) : hasTooMany || problem?.code === 'seats-unavailable' ? (
        <p class="notice bad" role="alert">
          {text.tooFew}
        </p>
      ) : (
        <ProblemNote problem={problem} />
      )}
      {chosen.length > 0 && !closed && !hasTooMany && (
        <div class="pay">
          <p>
            <span>{text.tickets(chosen.length)}</span> <strong>{total && money(total)}</strong>
          </p>
          <Button
            primary
            busy={busy}
            onClick={() => void resume().then(() => (visitor.value ? run() : setNeedsContact(true)))}
          >
            {change ? text.change : showText.reserve}
          </Button>
        </div>
      )}
      {needsContact && (
        <ContactDialog
          onClose={() => setNeedsContact(false)}
          onDone={() => {
            setNeedsContact(false);
            void run();
          }}
        />
      )}
    </section>
  );
}
