// Takes seats off sale, and puts them on sale again.

import { useState } from 'preact/hooks';

import { once } from '../../api/attempt.ts';
import { call } from '../../api/client.ts';
import { isAnonymous, seatList } from '../../order/places.ts';
import type { Seat } from '../../seat-map/seats.ts';
import { counter as text } from '../../text/counter.ts';
import { freeSeating } from '../../text/free-seating.ts';
import { Button } from '../../ui/button.tsx';
import { Field } from '../../ui/field.tsx';
import { useSubmit } from '../../ui/hooks.ts';
import { Note } from '../frame/note.tsx';

interface Props {
  showId: string;
  seats: Seat[];
  onDone: () => void;
}

export function Block({ showId, seats, onDone }: Props) {
  const [reason, setReason] = useState('');
  const { busy, problem, run } = useSubmit(async () => {
    const body = { seats: seats.map(({ name }) => name), reason: reason.trim() };
    const path = { id: showId };
    await once(`block.${showId}`, body, key => call('post', '/v1/shows/{id}/blocks', { path, body, key }));
    onDone();
  });
  return (
    <details class="block">
      <summary>{text.block}</summary>
      <form onSubmit={run}>
        <Field
          label={text.blockReason}
          name="reason"
          value={reason}
          onText={setReason}
          required
          maxLength={200}
          problem={problem}
        />
        <Button type="submit" busy={busy}>
          {text.blockNow}
        </Button>
        <Note problem={problem} />
      </form>
    </details>
  );
}

/** Shown after a click on a blocked seat. */
export function Unblock({ showId, seats, onDone }: Props) {
  const { busy, problem, run } = useSubmit(async () => {
    const body = { seats: seats.map(({ name }) => name) };
    await call('delete', '/v1/shows/{id}/blocks', { path: { id: showId }, body });
    onDone();
  });
  return (
    <div class="notice" role="status">
      {(isAnonymous(seats[0]!.name) ? freeSeating.areBlocked : text.isBlocked)(seatList(seats.map(({ name }) => name)))}{' '}
      <Button busy={busy} onClick={run}>
        {text.unblock}
      </Button>
      <Note problem={problem} />
    </div>
  );
}
