// The map of a show: other seats for the basket's tickets, and seats off sale.

import { useEffect, useMemo, useRef, useState } from 'preact/hooks';

import { read } from '../../api/client.ts';
import type { SeatLayout } from '../../api/types.ts';
import { Map } from '../../customer/show/map.tsx';
import { usualCategory } from '../../customer/show/selection.ts';
import { pricingOf } from '../../order/pricing.ts';
import { followSeats } from '../../seat-map/feed.ts';
import type { SeatMap } from '../../seat-map/index.ts';
import { createHall, type Seat, type Status } from '../../seat-map/seats.ts';
import { counter } from '../../text/counter.ts';
import { till as text } from '../../text/till.ts';
import { Button } from '../../ui/button.tsx';
import { Dialog } from '../../ui/dialog.tsx';
import { useLoad } from '../../ui/hooks.ts';
import { dotted } from '../../ui/show-facts.tsx';
import { clockTime } from '../../ui/time.ts';
import { Block, Unblock } from '../counter/blocks.tsx';
import { Note } from '../frame/note.tsx';
import type { Desk } from './desk.ts';
import { type ShowLine, withLine } from './draft.ts';
import { touch } from './seating.ts';

interface Props {
  desk: Desk;
  line: ShowLine;
}

export function SeatsDialog({ desk, line }: Props) {
  const { id, title, starts_at_local, hall_name } = line.show;
  const { data, problem, reload } = useLoad(
    () => read('/v1/shows/{id}/seats', { path: { id }, query: { format: 'layout' } }) as Promise<SeatLayout>,
  );
  // The map begins with the seats of the quote.
  const isQuoted = !line.tickets.length || desk.quote || desk.quoteProblem;
  return (
    <Dialog title={dotted([title, clockTime(starts_at_local), hall_name])} onClose={desk.close}>
      <div class="seating">
        {data && isQuoted ? (
          <Seating key={data.layout} desk={desk} line={line} layout={data} onOutdated={reload} />
        ) : problem ? (
          <Note problem={problem} />
        ) : (
          <div class="loading" />
        )}
      </div>
    </Dialog>
  );
}

function Seating({ desk, line, layout, onOutdated }: Props & { layout: SeatLayout; onOutdated: () => void }) {
  const show = useMemo(() => ({ ...line.show, prices: pricingOf(line.show, 'counter').prices }), []);
  const hall = useMemo(() => createHall(layout.seats), []);
  const map = useRef<SeatMap | undefined>(undefined);
  const [isKnown, setKnown] = useState(false);
  const [blocked, setBlocked] = useState<Seat>();
  const [chosen, setChosen] = useState(() => {
    const best = desk.quote?.tickets.find(part => part.show_id === show.id && !part.reservation_id)?.seats ?? [];
    return (line.seats ?? best.map(({ seat }) => seat)).flatMap(name => hall.byName.get(name) ?? []);
  });
  const isFree = (seat: Seat) => map.current?.statusOf(seat) === 'f';
  useEffect(() => {
    const feed = followSeats(show.id);
    feed.expect(layout.layout, onOutdated);
    feed.listen({
      snapshot(letters) {
        map.current?.setStatuses(letters);
        setKnown(true);
        setChosen(seats => seats.filter(isFree));
      },
      change(changes) {
        for (const { seat, status } of changes) map.current?.setStatus(hall.byName.get(seat)!, status[0] as Status);
        setChosen(seats => seats.filter(isFree));
      },
      live: () => undefined,
    });
    return () => feed.close();
  }, []);

  const count = line.tickets.length;
  const pick = (seat: Seat) => {
    setBlocked(map.current?.statusOf(seat) === 'b' ? seat : undefined);
    setChosen(touch(hall, chosen, count || Infinity, seat, isFree));
  };
  const take = (seats?: string[]) => {
    const tickets = count ? line.tickets : chosen.map(() => ({ category: usualCategory(show) }));
    desk.edit(draft => withLine(draft, { ...line, tickets, seats }));
    desk.close();
  };
  const names = chosen.map(({ name }) => name);
  const missing = count - chosen.length;
  return (
    <>
      <Map
        show={show}
        hall={hall}
        known={isKnown}
        chosen={chosen}
        onPick={pick}
        onReady={ready => (map.current = ready)}
        withReasons
      />
      <div class="beside">
        <div role="status">
          <h3>{names.join(', ')}</h3>
          <p class="hint">{missing > 0 ? text.moreSeats(missing) : count ? text.moveHint : text.pickHint}</p>
        </div>
        {blocked && <Unblock showId={show.id} seats={[blocked]} onDone={() => setBlocked(undefined)} />}
        {!count && chosen.length > 0 && <Block showId={show.id} seats={chosen} onDone={() => setChosen([])} />}
        {count > 0 && <Button onClick={() => take()}>{counter.best}</Button>}
        <Button primary disabled={!chosen.length || missing > 0} onClick={() => take(names)}>
          {text.takeSeats}
        </Button>
      </div>
    </>
  );
}
