// What can happen after an admission: the visitor leaves for a while, or the scan was a mistake. Both need the server.

import { useState } from 'preact/hooks';

import { once } from '../api/attempt.ts';
import { call } from '../api/client.ts';
import type { Show } from '../api/types.ts';
import { isAnonymous } from '../order/places.ts';
import { Note } from '../staff/frame/note.tsx';
import { door as text } from '../text/door.ts';
import { Button } from '../ui/button.tsx';
import { Dialog } from '../ui/dialog.tsx';
import { Field } from '../ui/field.tsx';
import { useSubmit } from '../ui/hooks.ts';
import { rememberAnswer } from './lists.ts';

interface Props {
  show: Show;
  /** An admitted ticket. */
  ticket: { id: string; seat: string };
  onDone: () => void;
}

export function Inside({ show, ticket: { id, seat }, onDone }: Props) {
  const [isAsking, ask] = useState(false);
  const [reason, setReason] = useState('');
  const record = async (purpose: 'exit' | 'undo') => {
    const scan = { ticket_ids: [id], purpose, ...(purpose === 'undo' && { reason: reason.trim() }) };
    // A repeated request must not count as another scan.
    const answer = await once(`scan.${id}`, scan, nonce =>
      call('post', '/v1/shows/{id}/check-ins', { path: { id: show.id }, body: { ...scan, nonce } }),
    );
    await rememberAnswer(show.id, answer);
    ask(false);
    onDone();
  };
  const leaving = useSubmit(() => record('exit'));
  const undoing = useSubmit(() => record('undo'));
  return (
    <>
      {show.re_entry && (
        <Button
          busy={leaving.busy}
          onClick={leaving.run}
          aria-label={isAnonymous(seat) ? undefined : text.leaveSeat(seat)}
        >
          {text.leave}
        </Button>
      )}
      <Button onClick={() => ask(true)} aria-label={isAnonymous(seat) ? undefined : text.undoSeat(seat)}>
        {text.undo}
      </Button>
      <Note problem={leaving.problem} />
      {isAsking && (
        <Dialog title={isAnonymous(seat) ? text.undo : text.undoSeat(seat)} onClose={() => ask(false)}>
          <form onSubmit={undoing.run}>
            <Field
              label={text.undoReason}
              name="reason"
              value={reason}
              onText={setReason}
              required
              maxLength={200}
              problem={undoing.problem}
            />
            <Note problem={undoing.problem} />
            <Button type="submit" primary busy={undoing.busy}>
              {text.undo}
            </Button>
          </form>
        </Dialog>
      )}
    </>
  );
}
