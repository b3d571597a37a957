// Moves a show to another hall, to its hall's new layout, or between numbered and free seating. The manager first sees
// which seats the bookings would get.

import { useState } from 'preact/hooks';

import { call } from '../../api/client.ts';
import type { Problem } from '../../api/problem.ts';
import type { Show } from '../../api/types.ts';
import { seatsKey } from '../../seat-map/seats.ts';
import { seating as text } from '../../text/seating.ts';
import { staff } from '../../text/staff.ts';
import { Button } from '../../ui/button.tsx';
import { Dialog } from '../../ui/dialog.tsx';
import { useLoad, useSubmit } from '../../ui/hooks.ts';
import { dateAndTime } from '../../ui/time.ts';
import { toast } from '../../ui/toast.tsx';
import { CheckField, SelectField } from '../frame/fields.tsx';
import { Note } from '../frame/note.tsx';
import { type Destination, move, propose } from './move.ts';
import { Placed, Unplaced } from './proposal.tsx';

interface Props {
  show: Show;
  /** The hall that is chosen at first. */
  hallId?: string | undefined;
  onMoved: (show: Show) => void;
  onClose: () => void;
}

export function MoveDialog({ show: listed, hallId, onMoved, onClose }: Props) {
  const [to, setTo] = useState<Destination>({ hall_id: hallId ?? listed.hall_id });
  /** The bookings whose cancellation the manager has agreed to. */
  const [agreed, setAgreed] = useState<string[]>([]);
  const cinema = useLoad(() => call('get', '/v1/cinemas/{id}', { path: { id: listed.cinema_id } }));
  const proposed = useLoad(async () => {
    const show = await call('get', '/v1/shows/{id}', { path: { id: listed.id } });
    return { to, show, proposal: await propose(show, to) };
  }, [to]);
  // The proposal for an earlier choice must not be confirmed.
  const current = proposed.data?.to === to && !proposed.problem ? proposed.data : undefined;
  const unplaced = current?.proposal.unplaced.map(booking => booking.reservation_id) ?? [];
  const isAgreed = unplaced.every(id => agreed.includes(id));
  const isChange = !!current && seatsKey(current.show) !== seatsKey(current.proposal.show);
  const isSameHall = to.hall_id === listed.hall_id;

  const submit = useSubmit(async () => {
    try {
      const { show } = await move(current!.show, to, unplaced);
      toast(isSameHall ? text.applied : text.moved(show.hall_name));
      onMoved(show);
    } catch (error) {
      await proposed.reload();
      throw error;
    }
  });
  const choose = (next: Destination) => {
    submit.reset();
    setAgreed([]);
    setTo(next);
  };
  const halls = cinema.data?.halls.filter(({ id, retired }) => !retired || id === listed.hall_id) ?? [];
  const problem = proposed.problem ?? submit.problem ?? cinema.problem;
  return (
    <Dialog title={hallId === listed.hall_id ? text.layoutTitle : text.title} onClose={onClose}>
      <form class="wide-dialog stack" onSubmit={submit.run}>
        <p>
          <strong>{listed.title}</strong>, {dateAndTime(listed.starts_at_local)}, {listed.hall_name}
        </p>
        <SelectField
          label={text.hall}
          name="hall_id"
          value={to.hall_id}
          options={halls.map(({ id, name, capacity }): [string, string] => [
            id,
            text.hallOption(name, capacity) + (id === listed.hall_id ? ` (${text.present})` : ''),
          ])}
          onChange={hall_id => choose({ hall_id })}
        />
        <CheckField
          label={text.freeSeating}
          name="free_seating"
          value={to.free_seating ?? !!(current?.proposal.show ?? listed).free_seating}
          onChange={free_seating => choose({ ...to, free_seating })}
        />
        {problem && <Refusal problem={problem} />}
        <div class="stack" aria-live="polite">
          {!current && !problem && <div class="loading short" />}
          {current && (isChange ? <Placed {...current.proposal} /> : <p class="soft">{text.unchanged}</p>)}
          {current && unplaced.length > 0 && <Unplaced {...current.proposal} />}
        </div>
        {unplaced.length > 0 && (
          <CheckField
            label={text.cancel}
            name="cancel"
            value={isAgreed}
            onChange={yes => setAgreed(yes ? unplaced : [])}
          />
        )}
        <p class="actions">
          <Button type="submit" primary busy={submit.busy} disabled={!isChange || !isAgreed}>
            {isSameHall && isChange ? text.apply : text.move}
          </Button>
          <Button onClick={onClose}>{staff.form.cancel}</Button>
        </p>
      </form>
    </Dialog>
  );
}

function Refusal({ problem }: { problem: Problem }) {
  const words = (text.problems as Record<string, string | undefined>)[problem.code];
  return words ? (
    <p class="notice bad" role="alert">
      {words}
    </p>
  ) : (
    <Note problem={problem} />
  );
}
