// One sale after the other: choose seats, take the money, print. Each step focuses what comes next, so that Enter goes
// through a usual sale: number of tickets, Enter, Enter, cash received, Enter, Enter to print, Enter for the next one.

import { useCallback, useEffect, useMemo, useRef, useState } from 'preact/hooks';

import { call } from '../../api/client.ts';
import type { Reservation, Show } from '../../api/types.ts';
import { CodeButton } from '../../customer/reservation/code-button.tsx';
import { LostSeats } from '../../customer/show/lost-seats.tsx';
import { Map } from '../../customer/show/map.tsx';
import { type Chosen, usualCategory } from '../../customer/show/selection.ts';
import { Breakdown } from '../../order/breakdown.tsx';
import { Menu } from '../../order/food.tsx';
import { seatList } from '../../order/places.ts';
import { pricingOf } from '../../order/pricing.ts';
import type { Feed } from '../../seat-map/feed.ts';
import { type Statuses, usePlaces } from '../../seat-map/places.ts';
import type { Hall, Seat, Status } from '../../seat-map/seats.ts';
import { counter as text } from '../../text/counter.ts';
import { show as showText } from '../../text/show.ts';
import { useSubmit } from '../../ui/hooks.ts';
import { Note } from '../frame/note.tsx';
import { Block, Unblock } from './blocks.tsx';
import { Done } from './done.tsx';
import { hold } from './hold.ts';
import { Order } from './order.tsx';
import { Payment } from './payment.tsx';
import { PlacesLeft } from './places-left.tsx';
import { TicketCounts } from './ticket-counts.tsx';

interface Props {
  feed: Feed;
  show: Show;
  hall: Hall;
  /** An unpaid reservation to go on with. */
  earlier: Reservation | undefined;
  isClosed: boolean;
  /** The reservation of the sale has changed. */
  onHeld: (id: string | undefined) => void;
}

type Step =
  | { name: 'seats' }
  | { name: 'payment' }
  | { name: 'done'; reservation: Reservation; /** In the smallest unit. */ change: number };

export function Sale({ feed, show: listed, hall, earlier, isClosed, onHeld }: Props) {
  const pricing = useMemo(() => pricingOf(listed, 'counter'), [listed]);
  const show = useMemo(() => ({ ...listed, prices: pricing.prices }), [listed]);
  const [step, setStep] = useState<Step>({ name: 'seats' });
  const [seats, setSeats] = useState<Chosen[]>(() =>
    (earlier?.seats ?? []).map(({ seat, category }) => ({ seat: hall.byName.get(seat)!, category })),
  );
  const [lost, setLost] = useState<Seat[]>([]);
  const [blocked, setBlocked] = useState<Seat>();
  const [email, setEmail] = useState('');
  const [isLive, setLive] = useState(true);
  const [isKnown, setKnown] = useState(false);
  const [announcement, announce] = useState('');
  const map = useRef<Statuses | undefined>(undefined);
  const places = usePlaces(hall);
  if (show.free_seating) map.current = places;
  /** The reservation that holds the seats while they are being paid or changed. */
  const held = useRef(earlier);
  useEffect(() => onHeld(held.current?.id), [held.current?.id]);
  const holding = useRef(false);
  const current = useRef(seats);
  current.current = seats;

  const isFree = (seat: Seat) =>
    map.current?.statusOf(seat) === 'f' || !!held.current?.seats.some(own => own.seat === seat.name);

  const choose = useCallback((next: Chosen[]) => {
    current.current = next;
    setSeats(next);
    setLost([]);
    const names = next.map(({ seat }) => seat.name);
    announce(show.free_seating ? seatList(names) : showText.chosen(names));
  }, []);

  const pick = (seat: Seat) => {
    if (step.name !== 'seats') return;
    setBlocked(map.current?.statusOf(seat) === 'b' ? seat : undefined);
    const without = seats.filter(other => other.seat !== seat);
    if (without.length === seats.length) {
      if (isClosed || !isFree(seat)) return announce(showText.notFree(seat.name));
      without.push({ seat, category: seats.at(-1)?.category ?? usualCategory(show) });
    }
    choose(without);
  };

  useEffect(() => {
    // Seats that are being held change their status before the response arrives.
    const dropLost = () => {
      const taken = current.current.map(({ seat }) => seat).filter(seat => !isFree(seat));
      // With free seating, any other place will do.
      if (holding.current || !taken.length || show.free_seating) return;
      choose(current.current.filter(({ seat }) => !taken.includes(seat)));
      setLost(taken);
    };
    feed.listen({
      snapshot(letters) {
        map.current?.setStatuses(letters);
        setKnown(true);
        dropLost();
      },
      change(changes) {
        for (const { seat: name, status } of changes) {
          const seat = hall.byName.get(name);
          if (seat) map.current?.setStatus(seat, status[0] as Status);
        }
        dropLost();
      },
      live: setLive,
    });
  }, [feed, hall]);

  const reserving = useSubmit(async () => {
    holding.current = true;
    try {
      held.current = await hold(show.id, seats, email, held.current);
      setStep({ name: 'payment' });
    } finally {
      holding.current = false;
    }
  });
  const startOver = useSubmit(async () => {
    const id = held.current?.id;
    held.current = undefined;
    choose([]);
    setEmail('');
    setStep({ name: 'seats' });
    // A customer's own reservation is not released by closing it here.
    if (id && id !== new URLSearchParams(location.search).get('reservation'))
      await call('post', '/v1/reservations/{id}/cancel', { path: { id }, body: {} });
  });

  return (
    <div
      class={`choice ${step.name}`}
      onKeyDown={event => {
        if (event.key !== 'Escape' || document.querySelector('dialog[open]')) return;
        if (step.name === 'payment') setStep({ name: 'seats' });
        else if (step.name === 'seats') void startOver.run();
      }}
    >
      <div class="ways">
        {step.name === 'seats' && !isClosed && (
          <TicketCounts
            show={show}
            hall={hall}
            seats={seats}
            onChoose={choose}
            open={
              show.free_seating
                ? type => hall.seats.filter(seat => seat.type === type && isFree(seat)).reverse()
                : undefined
            }
          />
        )}
      </div>
      {show.free_seating ? (
        <PlacesLeft showId={show.id} hall={hall} places={places} />
      ) : (
        <Map
          show={show}
          hall={hall}
          known={isKnown}
          chosen={seats.map(({ seat }) => seat)}
          onPick={pick}
          onReady={ready => {
            map.current = ready;
          }}
          withReasons
        />
      )}
      <aside>
        {!isLive && <p class="notice late">{showText.notLive}</p>}
        {lost.length > 0 && (
          <LostSeats
            hall={hall}
            lost={lost}
            chosen={seats.map(({ seat }) => seat)}
            isFree={isFree}
            onTake={seat => pick(seat)}
            onClose={() => setLost([])}
          />
        )}
        {blocked && <Unblock showId={show.id} seats={[blocked]} onDone={() => setBlocked(undefined)} />}
        {step.name === 'seats' && (
          <Order
            pricing={pricing}
            show={show}
            seats={seats}
            email={email}
            onEmail={held.current ? undefined : setEmail}
            busy={reserving.busy}
            onChoose={choose}
            onContinue={reserving.run}
            onClear={startOver.run}
          />
        )}
        <Note problem={reserving.problem ?? startOver.problem} />
        {step.name === 'seats' && seats.length > 0 && !held.current && (
          <Block showId={show.id} seats={seats.map(({ seat }) => seat)} onDone={() => choose([])} />
        )}
        {step.name === 'payment' && (
          <Payment
            reservation={held.current!}
            onBack={() => setStep({ name: 'seats' })}
            onPaid={(reservation, change) => {
              held.current = undefined;
              setStep({ name: 'done', reservation, change });
            }}
          />
        )}
        {step.name === 'payment' && (
          <CodeButton
            reservation={held.current!}
            reload={async () => {
              if (!held.current) return;
              const reservation = await call('get', '/v1/reservations/{id}', { path: { id: held.current.id } });
              if (held.current?.id !== reservation.id) return;
              const isPaid = reservation.status === 'paid';
              held.current = isPaid ? undefined : reservation;
              setStep(step => (isPaid ? { name: 'done', reservation, change: 0 } : { ...step }));
            }}
          />
        )}
        {step.name === 'payment' && held.current?.breakdown && (
          <>
            <Menu
              reservation={held.current}
              terms={show.terms}
              onChange={changed => {
                // The sale may have ended during the request.
                if (held.current?.id !== changed.id) return;
                held.current = changed;
                setStep(step => ({ ...step }));
              }}
            />
            <Breakdown breakdown={held.current.breakdown} total={held.current.total} />
          </>
        )}
        {step.name === 'done' && <Done reservation={step.reservation} change={step.change} onNext={startOver.run} />}
        {step.name !== 'done' && <p class="soft hint-keys">{text.keys}</p>}
      </aside>
      <p role="status" class="hidden">
        {announcement}
      </p>
    </div>
  );
}
