import { isAnonymous, seatLabel } from '../order/places.ts';
import { door as text } from '../text/door.ts';
import { Button } from '../ui/button.tsx';
import type { Party } from './identify.ts';
import { Inside } from './inside.tsx';
import { admits, isInside, type KnownTicket } from './verdict.ts';
import { categoryLabel, showLine } from './words.ts';

interface Props {
  party: Party;
  onAdmit: (tickets: KnownTicket[]) => void;
  /** After a visitor left or a scan was undone. */
  onChange: () => void;
}

/** The tickets of the last scan or search, each with what can be done with it. */
export function Booking({ party, onAdmit, onChange }: Props) {
  const tickets = party.tickets().filter(({ isAssumed }) => !isAssumed);
  const open = tickets.filter(admits);
  if (!tickets.length) return null;
  return (
    <ul class="found" aria-live="polite">
      <li>
        <span>{showLine(party.show)}</span>
        {open.length > 1 && <Button onClick={() => onAdmit(open)}>{text.admitAll(open.length)}</Button>}
      </li>
      {tickets.map(ticket => (
        <li key={ticket.id}>
          <span>
            <strong>{seatLabel(ticket.seat)}</strong> {categoryLabel(ticket)}
            {ticket.status !== 'valid' && <small>{ticket.outside ? text.outside : text.statuses[ticket.status]}</small>}
          </span>
          {admits(ticket) && (
            <Button
              onClick={() => onAdmit([ticket])}
              aria-label={isAnonymous(ticket.seat) ? undefined : text.admitSeat(ticket.seat)}
            >
              {text.admit}
            </Button>
          )}
          {isInside(ticket) && <Inside show={party.show} ticket={ticket} onDone={onChange} />}
        </li>
      ))}
    </ul>
  );
}
