import { useState } from 'preact/hooks';

import { seatLabel } from '../order/places.ts';
import { door as text } from '../text/door.ts';
import { Button } from '../ui/button.tsx';
import type { Party } from './identify.ts';
import { admits, type KnownTicket } from './verdict.ts';
import { Film, reveal } from './verdict-panel.tsx';
import { categoryLabel } from './words.ts';

/** Asks who of a group is here. Nobody is admitted before the answer. */
export function GroupChoice({ party, onAdmit }: { party: Party; onAdmit: (tickets: KnownTicket[]) => void }) {
  // A list that arrives now must not change the choices under the usher's finger.
  const [tickets] = useState(() => party.tickets().filter(admits));
  const [absent, setAbsent] = useState<string[]>([]);
  const present = tickets.filter(({ id }) => !absent.includes(id));
  const toggle = (id: string) =>
    setAbsent(absent.includes(id) ? absent.filter(other => other !== id) : [...absent, id]);
  return (
    <div class="verdict ask" ref={reveal}>
      <p class="word" role="alert">
        {text.whoIsHere}
      </p>
      <Film show={party.show} />
      <Button primary disabled={!present.length} onClick={() => onAdmit(present)}>
        {absent.length ? text.admitSome(present.length, tickets.length) : text.admitAll(tickets.length)}
      </Button>
      <div class="members">
        {tickets.map((ticket, at) => (
          <label key={ticket.id}>
            <input type="checkbox" checked={present.includes(ticket)} onChange={() => toggle(ticket.id)} />
            <span>
              <strong>{seatLabel(ticket.seat) || text.visitor(at + 1)}</strong> {categoryLabel(ticket)}
              {ticket.proof && <small>{text.checkProof(ticket.proof)}</small>}
            </span>
          </label>
        ))}
      </div>
      {tickets.length > 4 && <Button onClick={() => setAbsent(tickets.map(({ id }) => id))}>{text.selectNone}</Button>}
    </div>
  );
}
