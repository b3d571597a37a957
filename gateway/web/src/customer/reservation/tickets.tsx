// A paid reservation: the tickets, and what can be done with them.

import { useEffect, useState } from 'preact/hooks';

import { download } from '../../api/client.ts';
import { now } from '../../api/clock.ts';
import type { Reservation, Ticket } from '../../api/types.ts';
import { isAnonymous, seatList, ticketTitle } from '../../order/places.ts';
import { booking as text } from '../../text/booking.ts';
import { places } from '../../text/places.ts';
import { Button } from '../../ui/button.tsx';
import { useSubmit } from '../../ui/hooks.ts';
import { lazy } from '../../ui/lazy.tsx';
import { ProblemNote } from '../../ui/problem.tsx';
import { calendarFile } from './calendar.ts';
import type { ChangeDialog } from './change-dialog.tsx';
import { useExchange } from './exchange.tsx';
import { saveFile } from './save-file.ts';
import type { Codes } from './saved.ts';

const CancelDialog = lazy(async () => (await import('./cancel-dialog.tsx')).CancelDialog);

interface Props {
  reservation: Reservation;
  codes: Codes;
  isOffline: boolean;
  onChange: () => Promise<void>;
}

export function Tickets({ reservation, codes, isOffline, onChange }: Props) {
  const [canceling, cancel] = useState(false);
  const [changing, change] = useState<{ ChangeDialog: typeof ChangeDialog }>();
  const opening = useSubmit(async () => change(await import('./change-dialog.tsx')));
  const exchange = useExchange({ reservation, page: '/reservations/' });
  // On a phone the customer has scrolled down to pay.
  useEffect(() => {
    scrollTo(0, 0);
  }, []);
  const isOver = Date.parse(reservation.show.starts_at) < now();
  const valid = reservation.tickets.filter(ticket => ticket.status === 'valid');
  const others = reservation.tickets.filter(ticket => ticket.status !== 'valid');
  return (
    <>
      {isOffline && <p class="notice">{text.offline}</p>}
      <ul class="tickets">
        {valid.length > 1 && codes[reservation.id] && (
          <li class="ticket valid">
            <img src={codes[reservation.id]} alt={text.groupCode} width="272" height="272" />
            <div>
              <p>
                <strong>{text.groupCode}</strong>
              </p>
              <p class="seat-name">{seatList(valid)}</p>
              <p>{text.reference(reservation.reference)}</p>
            </div>
          </li>
        )}
        {[...valid, ...others].map(ticket => (
          <TicketCard key={ticket.id} ticket={ticket} code={codes[ticket.id]} reservation={reservation} />
        ))}
      </ul>
      <p class="actions">
        <Button onClick={() => saveFile(calendarFile(reservation), `${reservation.reference}.ics`)}>
          {text.calendar}
        </Button>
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

function TicketCard({
  ticket,
  code,
  reservation,
}: {
  ticket: Ticket;
  code: string | undefined;
  reservation: Reservation;
}) {
  const hasSeat = !isAnonymous(ticket.seat);
  const name = hasSeat ? ticket.seat : reservation.tickets.indexOf(ticket) + 1;
  const pdf = useSubmit(async () =>
    saveFile(await download(`/v1/tickets/${ticket.id}.pdf`), `${reservation.reference}-${name}.pdf`),
  );
  const isValid = ticket.status === 'valid';
  return (
    <li class={`ticket ${ticket.status}`}>
      {isValid
        && (code ? (
          <img src={code} alt={hasSeat ? text.code(ticket.seat) : places.code} width="272" height="272" />
        ) : (
          <div class="loading code" />
        ))}
      <div>
        {hasSeat ? (
          <p class="seat-name">
            {text.seat} <strong>{ticket.seat}</strong>
          </p>
        ) : (
          <p>
            <strong>{ticketTitle(ticket.seat, reservation)}</strong>
          </p>
        )}
        <p>{isValid ? text.reference(reservation.reference) : text.ticketStatus[ticket.status]}</p>
        {isValid && (
          <Button busy={pdf.busy} onClick={pdf.run}>
            {text.pdf}
          </Button>
        )}
        <ProblemNote problem={pdf.problem} />
      </div>
    </li>
  );
}
