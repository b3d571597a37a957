// The ways to keep a ticket: wallets, PDFs, the calendar, and a code for each visitor.

import { download } from '../../api/client.ts';
import { isAnonymous, ticketTitle } from '../../order/places.ts';
import { booking } from '../../text/booking.ts';
import { ticket as text } from '../../text/ticket.ts';
import { Button } from '../../ui/button.tsx';
import { useSubmit } from '../../ui/hooks.ts';
import { ProblemNote } from '../../ui/problem.tsx';
import { saveFile } from './save-file.ts';
import { loadFacts, type Saved } from './saved.ts';
import { Code, codeName, lacksGroupCode, validTickets } from './ticket-card.tsx';

function Action({ label, run }: { label: string; run: () => Promise<void> }) {
  const action = useSubmit(run);
  return (
    <>
      <Button busy={action.busy} onClick={action.run}>
        {label}
      </Button>
      <ProblemNote problem={action.problem} />
    </>
  );
}

export function TicketFiles({ isOffline, ...saved }: Saved & { isOffline: boolean }) {
  const { reservation, codes, facts } = saved;
  const { id, reference } = reservation;
  const valid = validTickets(reservation);
  const file = (label: string, ending: string, path = `reservations/${id}/ticket?format=${ending}`) =>
    !isOffline && (
      <Action label={label} run={async () => saveFile(await download(`/v1/${path}`), `${reference}.${ending}`)} />
    );
  return (
    <>
      <div class="actions">
        {facts?.apple_wallet && file(text.apple, 'pkpass')}
        {facts?.google_wallet && !isOffline && (
          <Action
            label={text.google}
            run={async () => location.assign((await loadFacts(id, 'google')).google_wallet_url!)}
          />
        )}
        {file(text.pdf, 'pdf')}
        {facts && (
          <Button onClick={() => saveFile(new Blob([facts.calendar], { type: 'text/calendar' }), `${reference}.ics`)}>
            {booking.calendar}
          </Button>
        )}
      </div>
      {valid.length > 1 && (
        <details class="offer" open={lacksGroupCode(saved)}>
          <summary>{text.separately}</summary>
          <ul class="singles">
            {valid.map(({ id, seat }, index) => (
              <li key={id}>
                <Code src={codes[id]} alt={codeName(seat)} />
                <strong>{ticketTitle(seat, reservation)}</strong>
                {file(booking.pdf, `${isAnonymous(seat) ? index + 1 : seat}.pdf`, `tickets/${id}.pdf?code=short`)}
              </li>
            ))}
          </ul>
        </details>
      )}
    </>
  );
}
