import { useState } from 'preact/hooks';

import type { Ownership } from '../../api/types.ts';
import { operator as text } from '../../text/operator.ts';
import { Button } from '../../ui/button.tsx';
import { Dialog } from '../../ui/dialog.tsx';
import { useSubmit } from '../../ui/hooks.ts';
import { toast } from '../../ui/toast.tsx';
import { ask, displayName } from '../ask.ts';
import { Refusal } from '../refusal.tsx';

const PATIENCE_MS = 15_000;
const POLL_MS = 300;

interface Props {
  ownership: Ownership;
  onMoved: () => void;
  onClose: () => void;
}

export function MoveDialog({ ownership, onMoved, onClose }: Props) {
  const targets = ownership.replicas
    .filter(({ region, state }) => state === 'up' && region !== ownership.owner)
    .map(({ region }) => region);
  const [chosen, setChosen] = useState<string>();
  const to = chosen ?? targets[0];
  const { busy, problem, run } = useSubmit(async () => {
    if (!to) return;
    const isDone = await move(ownership, to);
    toast((isDone ? text.moved : text.moving)(displayName(to)));
    onMoved();
    onClose();
  });
  return (
    <Dialog title={text.moveTitle} onClose={onClose}>
      <form onSubmit={run}>
        <p>{text.moveHint}</p>
        {targets.length ? (
          <fieldset class="targets">
            <legend>{text.moveTo}</legend>
            {targets.map(region => (
              <label key={region}>
                <input type="radio" name="to" checked={to === region} onChange={() => setChosen(region)} />{' '}
                {displayName(region)}
              </label>
            ))}
          </fieldset>
        ) : (
          <p class="notice">{text.noTarget}</p>
        )}
        <Refusal problem={problem} />
        <p class="actions">
          <Button primary type="submit" busy={busy} disabled={!to}>
            {text.moveNow}
          </Button>
          <Button onClick={onClose}>{text.cancel}</Button>
        </p>
      </form>
    </Dialog>
  );
}

/** Returns whether the new owner sells the show already. */
async function move({ show_id: id, epoch: if_epoch }: Ownership, to: string): Promise<boolean> {
  const { epoch } = await ask('post', '/v1/shows/{id}/moves', { path: { id }, body: { to, if_epoch } });
  const end = performance.now() + PATIENCE_MS;
  while (performance.now() < end) {
    const now = await ask('get', '/v1/shows/{id}/ownership', { path: { id } });
    if (now.epoch >= epoch && now.state === 'led') return true;
    await new Promise(done => setTimeout(done, POLL_MS));
  }
  return false;
}
