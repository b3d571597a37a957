// The seat map as a component, with its buttons and its legend.

import { useEffect, useLayoutEffect, useRef } from 'preact/hooks';

import type { Show } from '../../api/types.ts';
import { createSeatMap, type SeatMap } from '../../seat-map/index.ts';
import type { Hall, Seat } from '../../seat-map/seats.ts';
import { show as text } from '../../text/show.ts';
import { ui } from '../../text/ui.ts';
import { money } from '../../ui/money.ts';
import { Legend } from './legend.tsx';
import { priceOf, usualCategory } from './selection.ts';

interface Props {
  show: Show;
  hall: Hall;
  chosen: Seat[];
  /** Whether the statuses have arrived. */
  known: boolean;
  onPick: (seat: Seat) => void;
  /** Receives the map, so that the page can update it. */
  onReady: (map: SeatMap | undefined) => void;
  /** Distinguishes held, sold and blocked seats, for staff. */
  withReasons?: boolean;
}

export function Map({ show, hall, chosen, known, onPick, onReady, withReasons = false }: Props) {
  const host = useRef<HTMLDivElement>(null);
  const map = useRef<SeatMap | undefined>(undefined);
  const pick = useRef(onPick);
  pick.current = onPick;

  // Before the effects of the page, which pass on statuses that have arrived already.
  useLayoutEffect(() => {
    const category = usualCategory(show);
    const prices = Object.fromEntries(hall.seats.map(seat => [seat.type, priceOf(show, seat, category)]));
    map.current = createSeatMap(host.current!, {
      hall,
      texts: {
        map: text.map,
        screen: text.screen,
        seat: (seat, state) => {
          const price = prices[seat.type];
          return text.seat(
            seat.row,
            seat.number,
            ui.seatTypes[seat.type],
            text.states[state],
            state === 'free' && price ? money(price) : '',
          );
        },
      },
      onPick: seat => pick.current(seat),
      withReasons,
    });
    onReady(map.current);
    return () => {
      map.current?.destroy();
      onReady(undefined);
    };
  }, [hall]);
  useEffect(() => map.current?.setChosen(chosen), [chosen, hall]);

  return (
    <div class="map">
      <div class="zoom" role="group" aria-label={text.zoom}>
        <button type="button" aria-label={text.zoomOut} onClick={() => map.current?.zoom('out')}>
          −
        </button>
        <button type="button" aria-label={text.zoomFit} onClick={() => map.current?.zoom('fit')}>
          ⤢
        </button>
        <button type="button" aria-label={text.zoomIn} onClick={() => map.current?.zoom('in')}>
          +
        </button>
      </div>
      <div class={known ? undefined : 'unknown'}>
        <div ref={host} />
      </div>
      <Legend show={show} hall={hall} withReasons={withReasons} />
      <p class="soft keys">{text.keys}</p>
    </div>
  );
}
