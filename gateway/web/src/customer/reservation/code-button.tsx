import { useState } from 'preact/hooks';

import type { Reservation } from '../../api/types.ts';
import { booking as text } from '../../text/booking.ts';
import { Button } from '../../ui/button.tsx';
import { useSubmit } from '../../ui/hooks.ts';
import { ProblemNote } from '../../ui/problem.tsx';

interface Props {
  reservation: Reservation;
  reload: () => Promise<void>;
}

/** Loads the dialog on demand, because few orders use a code. */
export function CodeButton(props: Props) {
  const [loaded, setLoaded] = useState<typeof import('./code-dialog.tsx')>();
  const { busy, problem, run } = useSubmit(async () => setLoaded(await import('./code-dialog.tsx')));
  return (
    <>
      <p class="actions">
        <Button busy={busy} onClick={run}>
          {text.useCode}
        </Button>
      </p>
      <ProblemNote problem={problem} />
      {loaded && <loaded.CodeDialog {...props} onClose={() => setLoaded(undefined)} />}
    </>
  );
}
