import { useState } from 'preact/hooks';

import { once } from '../../api/attempt.ts';
import { call } from '../../api/client.ts';
import type { Reservation } from '../../api/types.ts';
import { OrderedFood } from '../../order/food.tsx';
import { order as text } from '../../text/order.ts';
import { Button } from '../../ui/button.tsx';
import { useSubmit } from '../../ui/hooks.ts';
import { Note } from './note.tsx';

/** The food and drink of a paid reservation, and the button that records that the customer got them. */
export function HandOut({ reservation }: { reservation: Reservation }) {
  const path = { id: reservation.id };
  const [done, setDone] = useState<Reservation>();
  const { busy, problem, run } = useSubmit(async () =>
    setDone(
      await once(`hand-out.${path.id}`, path, key => call('post', '/v1/reservations/{id}/handout', { path, key })),
    ),
  );
  return (
    <OrderedFood reservation={done?.id === path.id ? done : reservation}>
      <p class="actions">
        <Button busy={busy} onClick={run}>
          {text.handOut}
        </Button>
      </p>
      <Note problem={problem} />
    </OrderedFood>
  );
}
