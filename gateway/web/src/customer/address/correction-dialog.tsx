// A guest corrects the address. The API allows that in the first minutes of a session; after them, whoever has the device
// could take over earlier orders. An unpaid order then moves to a new guest.

import { useState } from 'preact/hooks';

import { once } from '../../api/attempt.ts';
import { call } from '../../api/client.ts';
import { Problem } from '../../api/problem.ts';
import { continueAsGuest } from '../../api/session.ts';
import { store } from '../../api/storage.ts';
import type { Reservation } from '../../api/types.ts';
import { itemsOf } from '../../order/lines.ts';
import { address as text } from '../../text/address.ts';
import { Button } from '../../ui/button.tsx';
import { Dialog } from '../../ui/dialog.tsx';
import { useSubmit } from '../../ui/hooks.ts';
import { EmailField } from '../../ui/person-fields.tsx';
import { ProblemNote } from '../../ui/problem.tsx';
import { TypoHint } from './typo-hint.tsx';

interface Props {
  reservation: Reservation;
  name: string;
  draft: string;
  present: string;
  onChanged: (email: string) => void;
  onClose: () => void;
}

async function holdAsNewGuest(reservation: Reservation, email: string, name: string): Promise<void> {
  const { id, show_id, show } = reservation;
  const seats = reservation.seats.map(({ seat, type, category }) => ({
    ...(show.free_seating ? { type } : { seat }),
    category,
  }));
  const body = { seats, items: itemsOf(reservation).map(({ code, quantity }) => ({ code, quantity })), guest: false };
  // Another tab may have paid meanwhile, and canceling would then return its tickets.
  if ((await call('get', '/v1/reservations/{id}', { path: { id } })).status === 'paid') return location.reload();
  await call('post', '/v1/reservations/{id}/cancel', { path: { id }, body: {} });
  await continueAsGuest(email, name);
  const held = await once(`reserve.${show_id}`, body, key =>
    call('post', '/v1/shows/{id}/reservations', { path: { id: show_id }, body, key }),
  ).catch(() => undefined);
  store('sessionStorage', `held.${show_id}`, held?.id);
  // The show's page says which seats are gone, and offers others.
  const names = encodeURIComponent(reservation.seats.map(({ seat }) => seat).join());
  location.replace(held ? `/reservations/${held.id}` : `/shows/${show_id}?seats=${names}`);
}

/** The codes on this page end with those in the old mail, a few seconds after the correction. */
async function showNewTickets({ id, tickets }: Reservation): Promise<void> {
  for (let secs = 0; secs < 15; secs++) {
    await new Promise(resolve => setTimeout(resolve, 1000));
    const order = await call('get', '/v1/reservations/{id}', { path: { id } });
    if (order.tickets.length > tickets.length) return location.reload();
  }
}

export function CorrectionDialog({ reservation, name, draft, present, onChanged, onClose }: Props) {
  const [email, setEmail] = useState(draft);
  const [isLate, setLate] = useState(false);
  const { status, exchanged_from, pay_at_counter, reference } = reservation;
  const canMove = status === 'reserved' && !exchanged_from && !pay_at_counter;
  const { busy, problem, run } = useSubmit(async () => {
    const body = { email: email.trim() };
    try {
      onChanged((await call('patch', '/v1/me', { body })).email ?? body.email);
    } catch (error) {
      // The API checks the address first, so no seats are released for an invalid one.
      if (!(error instanceof Problem && error.status === 403)) throw error;
      return isLate ? holdAsNewGuest(reservation, body.email, name) : setLate(true);
    }
    if (status === 'paid') {
      await call('post', '/v1/auth/guest/links', { body });
      if (body.email !== present) await showNewTickets(reservation);
    }
    onClose();
  });
  return (
    <Dialog title={text.correct} onClose={onClose}>
      <form onSubmit={run}>
        <EmailField value={email} onText={setEmail} problem={problem} />
        <TypoHint email={email} onTake={setEmail} />
        {isLate && (
          <p class="notice" role="alert">
            {canMove ? text.startsAgain : text.askCinema(reference)}
          </p>
        )}
        <ProblemNote problem={problem} />
        <Button type="submit" primary busy={busy} disabled={isLate && !canMove}>
          {isLate && canMove ? text.holdAgain : text.save}
        </Button>
      </form>
    </Dialog>
  );
}
