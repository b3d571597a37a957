// Changes the seats of a paid reservation. The page loads this script on demand, because it contains the seat map.

import { useState } from 'preact/hooks';

import { once } from '../../api/attempt.ts';
import { call } from '../../api/client.ts';
import { Problem } from '../../api/problem.ts';
import type { Reservation } from '../../api/types.ts';
import type { Seat } from '../../seat-map/seats.ts';
import { booking as text } from '../../text/booking.ts';
import { show as showText } from '../../text/show.ts';
import { Button } from '../../ui/button.tsx';
import { useSubmit } from '../../ui/hooks.ts';
import { ProblemNote } from '../../ui/problem.tsx';
import { toast } from '../../ui/toast.tsx';
import { Map } from '../show/map.tsx';
import { planMoves } from './moves.ts';
import { SeatsDialog, type ShowAndHall, useLiveMap } from './seats-dialog.tsx';

interface Props {
  reservation: Reservation;
  onDone: () => Promise<void>;
  onClose: () => void;
}

export function ChangeDialog({ reservation, onDone, onClose }: Props) {
  return (
    <SeatsDialog title={text.changeSeats} showId={reservation.show_id} onClose={onClose}>
      {loaded => <NewSeats {...loaded} reservation={reservation} onDone={onDone} onClose={onClose} />}
    </SeatsDialog>
  );
}

function NewSeats({ show, hall, reservation: { id, seats }, onDone, onClose }: Props & ShowAndHall) {
  const own = seats.map(({ seat }) => hall.byName.get(seat)!);
  const [chosen, setChosen] = useState(own);
  // The customer can choose the present seats again.
  const { map, setMap, known } = useLiveMap({ show, hall }, own);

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
      <ProblemNote problem={problem} />
      <p class="actions">
        <Button primary busy={busy} disabled={!isComplete || !moves?.length} onClick={run}>
          {showText.change}
        </Button>
        <Button onClick={onClose}>{text.keepSeats}</Button>
      </p>
    </>
  );
}
