// Choosing seats: the live map, the ways around it, and the order.

import { useEffect, useRef, useState } from 'preact/hooks';

import { resume, visitor } from '../../api/session.ts';
import type { Reservation, Show } from '../../api/types.ts';
import type { Pricing } from '../../order/pricing.ts';
import type { Feed } from '../../seat-map/feed.ts';
import type { SeatMap } from '../../seat-map/index.ts';
import type { Hall, Seat, Status } from '../../seat-map/seats.ts';
import { show as text } from '../../text/show.ts';
import { useSubmit } from '../../ui/hooks.ts';
import { ProblemNote } from '../../ui/problem.tsx';
import { toast } from '../../ui/toast.tsx';
import { keepSelection, startingSelection } from './kept.ts';
import { ContactDialog, LostSeats, SeatList, SoldOut } from './lazy.tsx';
import { Map } from './map.tsx';
import { Order } from './order.tsx';
import { Party } from './party.tsx';
import { reserve } from './reserve.ts';
import { GENERAL_TYPES, partyOf, type Selection, stepped, suggest, without, withSeat } from './selection.ts';

export interface ChoiceProps {
  feed: Feed;
  show: Show;
  pricing: Pricing | undefined;
  hall: Hall;
  change: Reservation | undefined;
  closed: boolean;
}

export function Choice({ feed, show, pricing, hall, change, closed }: ChoiceProps) {
  const [selection, setSelection] = useState(() => startingSelection(show, hall, change));
  const [lost, setLost] = useState<Seat[]>([]);
  const [announcement, announce] = useState('');
  const [live, setLive] = useState(true);
  /** The number of free seats for general use. The map is dimmed until it is known. */
  const [free, setFree] = useState<number>();
  const [needsContact, setNeedsContact] = useState(false);
  const [isListOpen, setListOpen] = useState(false);
  const map = useRef<SeatMap | undefined>(undefined);
  const reserving = useRef(false);
  const current = useRef(selection);
  current.current = selection;
  const chosen = selection.seats.map(({ seat }) => seat);
  const party = partyOf(selection);

  /** Seats of the reservation that is being changed are held by this visitor, so they can be selected. */
  const statusFor = (seat: Seat, status: Status): Status =>
    status === 'h' && change?.seats.some(own => own.seat === seat.name) ? 'f' : status;
  const isFree = (seat: Seat) => map.current?.statusOf(seat) === 'f';

  const refresh = (next: Selection) => {
    current.current = next.isSuggested ? suggest(show, hall, partyOf(next), seat => !closed && isFree(seat)) : next;
    setSelection(current.current);
  };
  const select = (next: Selection) => {
    refresh(next);
    keepSelection(show.id, current.current);
    announce(text.chosen(current.current.seats.map(({ seat }) => seat.name)));
  };

  const pick = (seat: Seat, replaced = lost[0]) => {
    let next = without(current.current, [seat]);
    if (next.seats.length === current.current.seats.length) {
      const most = show.max_seats_per_customer;
      if (closed || !isFree(seat)) return announce(text.notFree(seat.name));
      next = withSeat(show, current.current, seat);
      if (most && next.seats.length > most) return toast(text.limit(most));
    }
    select(next);
    setLost(lost.filter(other => other !== replaced));
  };

  /** Removes seats that somebody else has taken. */
  const drop = (taken: Seat[]) => {
    if (!taken.length) return;
    select(without(current.current, taken));
    setLost(before => [...before, ...taken]);
  };

  useEffect(
    () =>
      feed.listen({
        snapshot(letters) {
          map.current?.setStatuses(
            [...letters].map((status, i) => statusFor(hall.seats[i]!, status as Status)).join(''),
          );
          check();
        },
        change(seats) {
          for (const { seat: name, status } of seats) {
            const seat = hall.byName.get(name);
            if (seat) map.current?.setStatus(seat, statusFor(seat, status[0] as Status));
          }
          check();
        },
        live: setLive,
      }),
    [feed, hall],
  );
  // Skipped while a reservation request is running, because its own seats change to `held`.
  const check = () => {
    if (reserving.current) return;
    setFree(hall.seats.filter(seat => GENERAL_TYPES.includes(seat.type) && isFree(seat)).length);
    if (current.current.isSuggested) refresh(current.current);
    else drop(current.current.seats.map(({ seat }) => seat).filter(seat => !isFree(seat)));
  };

  const { busy, problem, run } = useSubmit(async () => {
    reserving.current = true;
    try {
      const reservation = await reserve(show.id, current.current, change);
      location.href = `/reservations/${reservation.id}`;
      // The button stays busy until the next page is there.
      await new Promise(() => undefined);
    } finally {
      reserving.current = false;
      check();
    }
  });
  const start = () => void resume().then(() => (visitor.value ? run() : setNeedsContact(true)));

  return (
    <div class="choice">
      {!closed && (
        <div class="ways">
          <Party
            show={show}
            party={party}
            type={chosen[0]?.type ?? 'standard'}
            onStep={(category, step) => select(stepped(current.current, category, step))}
          />
          {free !== undefined && free < party.length && !chosen.length && (
            <SoldOut showId={show.id} free={free} wanted={party.length} />
          )}
        </div>
      )}
      <Map
        show={show}
        hall={hall}
        known={free !== undefined}
        chosen={chosen}
        onPick={pick}
        onReady={ready => {
          map.current = ready;
        }}
      />
      <div class="chosen">
        {!closed && (
          <details class="seat-list" onToggle={event => setListOpen(event.currentTarget.open)}>
            <summary>{text.list}</summary>
            {isListOpen && <SeatList hall={hall} chosen={chosen} isFree={isFree} onPick={pick} />}
          </details>
        )}
        {!closed && !selection.isSuggested && (
          <button
            type="button"
            class="link"
            onClick={() => {
              select({ ...selection, isSuggested: true });
              setLost([]);
            }}
          >
            {text.best}
          </button>
        )}
        {!live && <p class="notice late">{text.notLive}</p>}
        <Order
          pricing={pricing}
          show={show}
          seats={selection.seats}
          busy={busy}
          changing={!!change}
          onRemove={seat => select({ ...without(selection, [seat]), unseated: selection.unseated })}
          onReserve={start}
          onCategory={(seat, category) =>
            select({
              ...selection,
              seats: selection.seats.map(other => (other.seat === seat ? { seat, category } : other)),
            })
          }
        >
          {lost.length > 0 && (
            <LostSeats
              hall={hall}
              lost={lost}
              chosen={chosen}
              isFree={isFree}
              onTake={pick}
              onClose={() => setLost([])}
            />
          )}
          <ProblemNote problem={problem} />
          {!selection.isSuggested && party.length > chosen.length && (
            <p class="soft">{text.unseated(party.length - chosen.length)}</p>
          )}
        </Order>
      </div>
      <p role="status" class="hidden">
        {announcement}
      </p>
      {needsContact && (
        <ContactDialog
          onClose={() => setNeedsContact(false)}
          onDone={() => {
            setNeedsContact(false);
            void run();
          }}
        />
      )}
    </div>
  );
}
