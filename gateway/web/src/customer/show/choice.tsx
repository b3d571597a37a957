// Choosing seats: the live map, the ways around it, and the order.

import { useCallback, useEffect, useRef, useState } from 'preact/hooks';

import { resume, visitor } from '../../api/session.ts';
import type { Reservation, Show } from '../../api/types.ts';
import type { Pricing } from '../../order/pricing.ts';
import type { Feed } from '../../seat-map/feed.ts';
import type { SeatMap } from '../../seat-map/index.ts';
import type { Hall, Seat, Status } from '../../seat-map/seats.ts';
import { similarSeat } from '../../seat-map/similar.ts';
import { show as text } from '../../text/show.ts';
import { useSubmit } from '../../ui/hooks.ts';
import { ProblemNote } from '../../ui/problem.tsx';
import { toast } from '../../ui/toast.tsx';
import { BestSeats } from './best-seats.tsx';
import { ContactDialog, SeatList } from './lazy.tsx';
import { Map } from './map.tsx';
import { Order } from './order.tsx';
import { reserve } from './reserve.ts';
import { keepSelection, type Selection, startingSelection, usualCategory } from './selection.ts';
import { type Lost, LostSeats } from './lost-seats.tsx';

export interface ChoiceProps {
  feed: Feed;
  show: Show;
  pricing: Pricing | undefined;
  hall: Hall;
  change: Reservation | undefined;
  closed: boolean;
}

export function Choice({ feed, show, pricing, hall, change, closed }: ChoiceProps) {
  const [selection, setSelection] = useState<Selection>(() =>
    change
      ? { seats: change.seats.flatMap(({ seat, category }) => ({ seat: hall.byName.get(seat)!, category })) }
      : startingSelection(show, hall),
  );
  const [lost, setLost] = useState<Lost[]>([]);
  const [announcement, announce] = useState('');
  const [live, setLive] = useState(true);
  /** False until the first statuses arrive; the map is dimmed meanwhile. */
  const [known, setKnown] = useState(false);
  const [needsContact, setNeedsContact] = useState(false);
  const [isListOpen, setListOpen] = useState(false);
  const map = useRef<SeatMap | undefined>(undefined);
  const reserving = useRef(false);
  const current = useRef(selection);
  current.current = selection;
  const chosen = selection.seats.map(({ seat }) => seat);

  /** Seats of the reservation that is being changed are held by this visitor, so they can be selected. */
  const statusFor = (seat: Seat, status: Status): Status =>
    status === 'h' && change?.seats.some(own => own.seat === seat.name) ? 'f' : status;
  const isFree = (seat: Seat) => map.current?.statusOf(seat) === 'f';

  const select = useCallback(
    (next: Selection) => {
      current.current = next;
      setSelection(next);
      keepSelection(show.id, next);
    },
    [show.id],
  );

  const pick = (seat: Seat) => {
    const seats = current.current.seats;
    const without = seats.filter(other => other.seat !== seat);
    const most = show.max_seats_per_customer;
    if (without.length === seats.length) {
      if (closed || !isFree(seat)) return announce(text.notFree(seat.name));
      if (most && seats.length >= most) return toast(text.limit(most));
      without.push({ seat, category: seats.at(-1)?.category ?? usualCategory(show) });
    }
    select({ seats: without });
    setLost(lost.filter(other => other.seat !== seat && other.instead !== seat));
    announce(text.chosen(without.map(({ seat }) => seat.name)));
  };

  /** Removes seats that somebody else has taken, and looks for others nearby. */
  const drop = useCallback(
    (taken: Seat[]) => {
      if (!taken.length) return;
      const kept = current.current.seats.filter(({ seat }) => !taken.includes(seat));
      const near = kept.map(({ seat }) => seat);
      const found = taken.map(seat => {
        const instead = similarSeat(hall, seat, near, isFree);
        if (instead) near.push(instead);
        return { seat, instead };
      });
      select({ seats: kept });
      setLost(before => [...before, ...found]);
    },
    [hall, select],
  );

  useEffect(
    () =>
      feed.listen({
        snapshot(letters) {
          map.current?.setStatuses(
            [...letters].map((status, i) => statusFor(hall.seats[i]!, status as Status)).join(''),
          );
          check();
          setKnown(true);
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
    if (!reserving.current) drop(current.current.seats.map(({ seat }) => seat).filter(seat => !isFree(seat)));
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
      <div class="ways">
        {!closed && !change && (
          <BestSeats
            show={show}
            hall={hall}
            onFound={found => {
              select(found);
              setLost([]);
              announce(text.chosen(found.seats.map(({ seat }) => seat.name)));
              map.current?.show(found.seats[0]!.seat);
            }}
          />
        )}
        {!closed && (
          <details class="seat-list" onToggle={event => setListOpen(event.currentTarget.open)}>
            <summary>{text.list}</summary>
            {isListOpen && <SeatList hall={hall} chosen={chosen} isFree={isFree} onPick={pick} />}
          </details>
        )}
      </div>
      <Map
        show={show}
        hall={hall}
        known={known}
        chosen={chosen}
        onPick={pick}
        onReady={ready => {
          map.current = ready;
        }}
      />
      <aside>
        {!live && <p class="notice late">{text.notLive}</p>}
        <LostSeats lost={lost} onTake={seat => pick(seat)} onClose={() => setLost([])} />
        <ProblemNote problem={problem} />
        <Order
          pricing={pricing}
          show={show}
          seats={selection.seats}
          busy={busy}
          changing={!!change}
          onRemove={pick}
          onReserve={start}
          onCategory={(seat, category) =>
            select({
              seats: selection.seats.map(other => (other.seat === seat ? { seat, category } : other)),
            })
          }
        />
      </aside>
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
