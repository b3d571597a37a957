// A paid reservation: the tickets, and what can be done with them.

import { useEffect, useState } from 'preact/hooks';

import { now } from '../../api/clock.ts';
import { ticketTitle } from '../../order/places.ts';
import { booking as text } from '../../text/booking.ts';
import { Button } from '../../ui/button.tsx';
import { useSubmit } from '../../ui/hooks.ts';
import { lazy } from '../../ui/lazy.tsx';
import { ProblemNote } from '../../ui/problem.tsx';
import type { ChangeDialog } from './change-dialog.tsx';
import { useExchange } from './exchange.tsx';
import type { Saved } from './saved.ts';
import { TicketCard, validTickets } from './ticket-card.tsx';
import { TicketFiles } from './ticket-files.tsx';

const CancelDialog = lazy(async () => (await import('./cancel-dialog.tsx')).CancelDialog);

interface Props extends Saved {
  isOffline: boolean;
  onChange: () => Promise<void>;
}

export function Tickets({ isOffline, onChange, ...saved }: Props) {
  const { reservation } = saved;
  const [canceling, cancel] = useState(false);
  const [changing, change] = useState<{ ChangeDialog: typeof ChangeDialog }>();
  const opening = useSubmit(async () => change(await import('./change-dialog.tsx')));
  const exchange = useExchange({ reservation, page: '/reservations/' });
  // On a phone the customer has scrolled down to pay.
  useEffect(() => {
    scrollTo(0, 0);
  }, []);
  const isOver = Date.parse(reservation.show.starts_at) < now();
  const valid = validTickets(reservation);
  // A ticket that a new one for the same seat has replaced would look like a lost seat.
  const latest = new Map(reservation.tickets.map(ticket => [ticket.seat, ticket]));
  const others = [...latest.values()].filter(ticket => ticket.status !== 'valid');
  return (
    <>
      {isOffline && <p class="notice">{text.offline}</p>}
      <TicketCard {...saved} isOffline={isOffline} />
      {others.map(({ id, seat, status }) => (
        <p key={id} class="ticket soft">
          {ticketTitle(seat, reservation)}: {text.ticketStatus[status]}
        </p>
      ))}
      <TicketFiles {...saved} isOffline={isOffline} />
      <p class="actions">
        {!isOver && !isOffline && !reservation.show.free_seating && valid.length === reservation.seats.length && (
          <Button busy={opening.busy} onClick={opening.run}>
            {text.changeSeats}
          </Button>
        )}
        {!isOver && !isOffline && valid.length > 0 && exchange.button}
        {!isOver && !isOffline && valid.length > 0 && <Button onClick={() => cancel(true)}>{text.cancel}</Button>}
      </p>
      <ProblemNote problem={opening.problem} />
      {!isOffline && valid.length > 0 && <p class="soft">{text.savedHere}</p>}
      {changing && (
        <changing.ChangeDialog
          reservation={reservation}
          onClose={() => change(undefined)}
          onDone={async () => {
            change(undefined);
            await onChange();
          }}
        />
      )}
      {exchange.dialog}
      {canceling && (
        <CancelDialog
          reservation={reservation}
          onClose={() => cancel(false)}
          onDone={async () => {
            cancel(false);
            await onChange();
          }}
        />
      )}
    </>
  );
}
