import { useRef } from 'preact/hooks';

import type { Reservation } from '../../api/types.ts';
import { seatList } from '../../order/places.ts';
import { ReceiptsLink } from '../../order/receipts-link.tsx';
import { booking } from '../../text/booking.ts';
import { counter as text } from '../../text/counter.ts';
import { Button } from '../../ui/button.tsx';
import { money } from '../../ui/money.ts';
import { HandOut } from '../frame/hand-out.tsx';
import { PrintButton } from '../frame/print.tsx';

interface Props {
  reservation: Reservation;
  /** In the smallest unit of the currency. */
  change: number;
  onNext: () => void;
}

export function Done({ reservation, change, onNext }: Props) {
  const next = useRef<HTMLButtonElement>(null);
  const { reference, seats, total } = reservation;
  return (
    <section class="till panel" role="status">
      <h2>{text.sold}</h2>
      <p>
        {seatList(seats)} · <a href={`/staff/bookings?reference=${reference}`}>{booking.reference(reference)}</a>
      </p>
      {change > 0 && (
        <p class="due">
          {text.giveChange} <strong>{money({ ...total, amount: change })}</strong>
        </p>
      )}
      <p class="actions">
        <PrintButton reservation={reservation} primary autofocus onPrinted={() => next.current?.focus()} />
        <Button ref={next} onClick={onNext}>
          {text.next}
        </Button>
        <ReceiptsLink reservation={reservation} />
      </p>
      <HandOut reservation={reservation} />
    </section>
  );
}
