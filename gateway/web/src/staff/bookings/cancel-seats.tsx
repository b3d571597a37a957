import { useState } from 'preact/hooks';

import type { Reservation } from '../../api/types.ts';
import { ticketTitle } from '../../order/places.ts';
import { booking } from '../../text/booking.ts';
import { bookings as text } from '../../text/bookings.ts';
import { CancelDialog } from './cancel-dialog.tsx';

interface Props {
  reservation: Reservation;
  onDone: () => void;
  onClose: () => void;
}

/** Cancels some or all seats, which are free again, and shows first what goes back. */
export function CancelSeats({ reservation, onDone, onClose }: Props) {
  const { id, tickets } = reservation;
  const open = tickets.filter(({ status }) => status === 'valid' || status === 'admitted').map(({ seat }) => seat);
  const [seats, setSeats] = useState(open);
  return (
    <CancelDialog title={text.cancelSeats} id={id} attempt="cancel" body={{ seats }} onDone={onDone} onClose={onClose}>
      <legend>{booking.cancelWhich}</legend>
      {open.map(seat => (
        <label key={seat} class="check">
          <input
            type="checkbox"
            checked={seats.includes(seat)}
            onChange={() => setSeats(seats.includes(seat) ? seats.filter(other => other !== seat) : [...seats, seat])}
          />{' '}
          {ticketTitle(seat, reservation)}
        </label>
      ))}
    </CancelDialog>
  );
}
