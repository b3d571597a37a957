// Changes the seats of a paid reservation. The page loads this script on demand, because it contains the seat map.

import { useEffect, useState } from 'preact/hooks';

import { once } from '../../api/attempt.ts';
import { call, read } from '../../api/client.ts';
import { Problem } from '../../api/problem.ts';
import type { Reservation, SeatLayout, Show } from '../../api/types.ts';
import { followSeats } from '../../seat-map/feed.ts';
import type { SeatMap } from '../../seat-map/index.ts';
import { createHall, type Hall, type Seat, type Status } from '../../seat-map/seats.ts';
import { booking as text } from '../../text/booking.ts';
import { show as showText } from '../../text/show.ts';
import { Button } from '../../ui/button.tsx';
import { Dialog } from '../../ui/dialog.tsx';
import { useLoad, useSubmit } from '../../ui/hooks.ts';
import { ProblemNote } from '../../ui/problem.tsx';
import { toast } from '../../ui/toast.tsx';
import { Map } from '../show/map.tsx';
import styles from './change-dialog.css?url';
import { planMoves } from './moves.ts';

interface Props {
  reservation: Reservation;
  onDone: () => Promise<void>;
  onClose: () => void;
}

export function ChangeDialog({ reservation, onDone, onClose }: Props) {
  // The map reads its colours from the styles when it is created.
  const [hasStyles, setHasStyles] = useState<boolean>();
  const { data, problem } = useLoad(async () => {
    const path = { id: reservation.show_id };
    const [show, layout] = await Promise.all([
      read('/v1/shows/{id}', { path }),
      read('/v1/shows/{id}/seats', { path, query: { format: 'layout' } }) as Promise<SeatLayout>,
    ]);
    return { show, hall: createHall(layout.seats) };
  });
  const failure = hasStyles === false ? new Problem(0, { code: 'network' }) : problem;
  return (
    <Dialog title={text.changeSeats} onClose={onClose}>
      <link rel="stylesheet" href={styles} onLoad={() => setHasStyles(true)} onError={() => setHasStyles(false)} />
      <div class="change">
        {data && hasStyles ? (
          <NewSeats {...data} reservation={reservation} onDone={onDone} onClose={onClose} />
        ) : failure ? (
          <ProblemNote problem={failure} />
        ) : (
          <div class="loading" />
        )}
      </div>
    </Dialog>
  );
}

function NewSeats({ show, hall, reservation: { id, seats }, onDone, onClose }: Props & { show: Show; hall: Hall }) {
  const own = seats.map(({ seat }) => hall.byName.get(seat)!);
  const [chosen, setChosen] = useState(own);
  const [map, setMap] = useState<SeatMap>();
  const [known, setKnown] = useState(false);
  useEffect(() => {
    if (!map) return;
    const feed = followSeats(show.id);
    feed.listen({
      snapshot(letters) {
        map.setStatuses(letters);
        // The customer can choose the present seats again.
        for (const seat of own) map.setStatus(seat, 'f');
        setKnown(true);
      },
      change(changed) {
        for (const { seat, status } of changed) map.setStatus(hall.byName.get(seat)!, status[0] as Status);
      },
      live: () => undefined,
    });
    return () => feed.close();
  }, [map]);

  const names = chosen.map(seat => seat.name);
  const isComplete = chosen.length === own.length;
  const moves = planMoves(
    show.prices,
    seats,
    chosen.map(({ name, type }) => ({ seat: name, type })),
  );
  const { busy, problem, run, reset } = useSubmit(async () => {
    const body = { moves: moves! };
    try {
      await once(`move.${id}`, body, key => call('post', '/v1/reservations/{id}/moves', { path: { id }, body, key }));
    } catch (error) {
      if (error instanceof Problem && error.code === 'seats-unavailable') {
        setChosen(chosen.filter(seat => !(error.members.seats as string[]).includes(seat.name)));
      }
      throw error;
    }
    await onDone();
    toast(text.changed);
  });
  const pick = (seat: Seat) => {
    if (busy) return;
    reset();
    if (chosen.includes(seat)) setChosen(chosen.filter(other => other !== seat));
    // The number of seats stays the same, so one more seat replaces the earliest choice.
    else if (own.includes(seat) || map?.statusOf(seat) === 'f') setChosen([...chosen, seat].slice(-own.length));
  };
  return (
    <>
      <p>{text.changeHow(own.length)}</p>
      <Map show={show} hall={hall} chosen={chosen} known={known} onPick={pick} onReady={setMap} />
      <p role="status">
        <strong>{showText.chosen(names)}</strong> {isComplete && !moves && text.otherPrice}
      </p>
      {problem?.code === 'wrong-state' ? (
        <p class="notice bad" role="alert">
          {text.changeRefused}
        </p>
      ) : (
        <ProblemNote problem={problem} />
      )}
      <p class="actions">
        <Button primary busy={busy} disabled={!isComplete || !moves?.length} onClick={run}>
          {showText.change}
        </Button>
        <Button onClick={onClose}>{text.keepSeats}</Button>
      </p>
    </>
  );
}
