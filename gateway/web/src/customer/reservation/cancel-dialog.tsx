import { useState } from 'preact/hooks';

import { once } from '../../api/attempt.ts';
import { call } from '../../api/client.ts';
import type { Reservation } from '../../api/types.ts';
import { ticketTitle } from '../../order/places.ts';
import { booking as text } from '../../text/booking.ts';
import { Button } from '../../ui/button.tsx';
import { Dialog } from '../../ui/dialog.tsx';
import { useLoad, useSubmit } from '../../ui/hooks.ts';
import { money } from '../../ui/money.ts';
import { ProblemNote } from '../../ui/problem.tsx';

interface Props {
  reservation: Reservation;
  onDone: () => void;
  onClose: () => void;
}

/** Cancels some or all tickets, after showing the refund that the API quotes. */
export function CancelDialog({ reservation, onDone, onClose }: Props) {
  const { id, tickets } = reservation;
  const valid = tickets.filter(ticket => ticket.status === 'valid').map(ticket => ticket.seat);
  const [seats, setSeats] = useState(valid);
  const path = { id };
  const quote = useLoad(
    async () =>
      seats.length
        ? (await call('post', '/v1/reservations/{id}/cancel', { path, query: { dry_run: true }, body: { seats } }))
            .quote
        : undefined,
    [seats],
  );
  const { busy, problem, run } = useSubmit(async () => {
    await once(`cancel.${id}`, { seats }, key =>
      call('post', '/v1/reservations/{id}/cancel', { path, body: { seats }, key }),
    );
    onDone();
  });
  const toggle = (seat: string) =>
    setSeats(seats.includes(seat) ? seats.filter(other => other !== seat) : [...seats, seat]);
  return (
    <Dialog title={text.cancelTitle} onClose={onClose}>
      {valid.length > 1 && (
        <fieldset class="choices">
          <legend>{text.cancelWhich}</legend>
          {valid.map(seat => (
            <label key={seat}>
              <input type="checkbox" checked={seats.includes(seat)} onChange={() => toggle(seat)} />{' '}
              {ticketTitle(seat, reservation)}
            </label>
          ))}
        </fieldset>
      )}
      {quote.data && seats.length > 0 && !quote.problem && (
        <p class="quote">
          {text.refund} <strong>{money(quote.data.refund)}</strong>
          {quote.data.fee.amount > 0 && <span class="soft">{text.fee(money(quote.data.fee))}</span>}
        </p>
      )}
      <ProblemNote problem={quote.problem ?? problem} />
      <p class="actions">
        <Button primary busy={busy} disabled={!seats.length || !quote.data || !!quote.problem} onClick={run}>
          {text.cancelNow}
        </Button>
        <Button onClick={onClose}>{text.keep}</Button>
      </p>
    </Dialog>
  );
}
