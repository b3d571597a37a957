// Turns the basket into a reservation that is paid at the counter later, as for a call.

import { useState } from 'preact/hooks';

import { isSettled, once } from '../../api/attempt.ts';
import { call } from '../../api/client.ts';
import { now } from '../../api/clock.ts';
import { Problem } from '../../api/problem.ts';
import { till as text } from '../../text/till.ts';
import { ui } from '../../text/ui.ts';
import { Button } from '../../ui/button.tsx';
import { Dialog } from '../../ui/dialog.tsx';
import { Field } from '../../ui/field.tsx';
import { useSubmit } from '../../ui/hooks.ts';
import { counterDeadline } from '../../ui/sale.ts';
import { Note } from '../frame/note.tsx';
import type { Desk } from './desk.ts';
import { type Draft, EMPTY, isEmpty, orderOf, wantedSeats } from './draft.ts';

/** A reservation has the tickets of one show, and food. */
export const canReserve = (draft: Draft) =>
  draft.shows.length === 1
  && isEmpty({ ...draft, shows: [], items: [] })
  && now() < counterDeadline(draft.shows[0]!.show);

export function ReserveDialog({ desk }: { desk: Desk }) {
  const [name, setName] = useState('');
  const [phone, setPhone] = useState('');
  const [email, setEmail] = useState('');
  const { draft, quote } = desk;
  const { busy, problem, run } = useSubmit(async () => {
    const line = draft.shows[0]!;
    const seats = line.show.free_seating
      ? wantedSeats(line)
      : quote!.tickets[0]!.seats.map(({ seat, category }) => ({ seat, category }));
    const body = {
      seats,
      items: orderOf(draft).items,
      guest: true,
      contact_name: name.trim(),
      contact_phone: phone.trim() || undefined,
      contact_email: email.trim() || undefined,
    };
    const { id } = await once(`till.reserve.${line.show.id}`, body, async key => {
      let path: { id: string } | undefined;
      try {
        path = {
          id: (await call('post', '/v1/shows/{id}/reservations', { path: { id: line.show.id }, body, key })).id,
        };
        return await call('post', '/v1/reservations/{id}/pay-at-counter', { path });
      } catch (error) {
        if (!(error instanceof Problem && isSettled(error))) throw error;
        // A hold that cannot be canceled now expires.
        if (path) await call('post', '/v1/reservations/{id}/cancel', { path, body: {} }).catch(() => undefined);
        // The next attempt gets seats that are still free.
        desk.edit(draft => ({ ...draft }));
        throw error;
      }
    });
    desk.edit(() => EMPTY);
    desk.open({ name: 'booking', id });
  });
  return (
    <Dialog title={text.reserveTitle} onClose={desk.close}>
      <form onSubmit={run} autocomplete="off">
        <Field label={ui.name} name="contact_name" value={name} onText={setName} required maxLength={200} />
        <Field label={text.phone} name="contact_phone" type="tel" value={phone} onText={setPhone} maxLength={40} />
        <Field label={text.email} name="contact_email" type="email" value={email} onText={setEmail} maxLength={254} />
        <Note problem={problem ?? desk.quoteProblem} />
        <p class="actions">
          <Button type="submit" primary busy={busy} disabled={!quote || !canReserve(draft)}>
            {text.reserve}
          </Button>
        </p>
      </form>
    </Dialog>
  );
}
