import { useState } from 'preact/hooks';

import { isAnonymous, seatLabel } from '../order/places.ts';
import { door as text } from '../text/door.ts';
import { Button } from '../ui/button.tsx';
import { categoryName } from '../ui/category.ts';
import { Field } from '../ui/field.tsx';
import { useSubmit } from '../ui/hooks.ts';
import { barcodeIn, ticketOfBarcode } from './barcode.ts';
import { Inside } from './inside.tsx';
import type { DoorList } from './memory.ts';
import type { KnownTicket } from './verdict.ts';

interface Props {
  list: DoorList;
  onCode: (code: string) => Promise<void>;
  onSearch: (reference: string) => void;
  onAdmit: (ticket: KnownTicket) => Promise<void>;
  /** After a visitor left or a scan was undone. */
  onChange: () => void;
}

/** Admission without the camera: by the booking's reference, or with a hand scanner, which types the QR code's text. */
export function ByReference({ list, onCode, onSearch, onAdmit, onChange }: Props) {
  const [typed, setTyped] = useState('');
  const [reference, setReference] = useState<string>();
  const { busy, run } = useSubmit(async () => {
    const code = typed.trim();
    if (!code) return;
    setTyped('');
    const isReference = /^\w{4,12}$/.test(code) && !ticketOfBarcode(list.tickets, code);
    setReference(isReference ? code.toUpperCase() : undefined);
    if (isReference) onSearch(code.toUpperCase());
    else await onCode(code);
  });
  // The search loads the list again, which may then have a barcode that it lacked.
  const barcode = barcodeIn(reference ?? '');
  const found = list.tickets.filter(ticket => ticket.reference === reference || ticket.barcode === barcode);
  return (
    <>
      <form class="typed" onSubmit={run}>
        <Field
          label={text.typed}
          name="code"
          value={typed}
          onText={setTyped}
          autocomplete="off"
          autocapitalize="characters"
          spellcheck={false}
        />
        <Button type="submit" busy={busy}>
          {text.check}
        </Button>
      </form>
      {reference && (
        <ul class="found" role="status">
          {!found.length && <li>{text.noBooking(reference)}</li>}
          {found.map(ticket => (
            <li key={ticket.id}>
              <strong>{seatLabel(ticket.seat)}</strong>
              {isAnonymous(ticket.seat) && <span>{categoryName(ticket.category, undefined)}</span>}
              {ticket.status !== 'valid' && <span>{ticket.outside ? text.outside : text.statuses[ticket.status]}</span>}
              {(ticket.status === 'valid' || ticket.outside) && (
                <Button
                  onClick={() => onAdmit(ticket)}
                  aria-label={isAnonymous(ticket.seat) ? undefined : text.admitSeat(ticket.seat)}
                >
                  {text.admit}
                </Button>
              )}
              {ticket.status === 'admitted' && !ticket.outside && (
                <Inside list={list} ticket={ticket} onDone={onChange} />
              )}
            </li>
          ))}
        </ul>
      )}
    </>
  );
}
