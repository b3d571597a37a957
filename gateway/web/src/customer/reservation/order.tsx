// What a reservation has beside its seats: proofs, food and drink, fees, tax, cancellations and receipts.

import type { ComponentChildren } from 'preact';

import type { Reservation, Show } from '../../api/types.ts';
import { Breakdown } from '../../order/breakdown.tsx';
import { Menu, OrderedFood } from '../../order/food.tsx';
import { ReceiptsLink } from '../../order/receipts-link.tsx';
import { tiersText } from '../../order/tiers.ts';
import { order as text } from '../../text/order.ts';
import { dateAndTime } from '../../ui/time.ts';

interface Props {
  reservation: Reservation;
  terms: Show['terms'];
  /** Absent if food and drink cannot be changed. */
  onChange?: (() => Promise<void>) | undefined;
  /** Continue the sum. */
  children?: ComponentChildren;
}

export function Order({ reservation, terms, onChange, children }: Props) {
  const { breakdown, total, seats, reference, tickets, status, full_refund_until_local: until } = reservation;
  return (
    <>
      {terms?.categories?.map(
        ({ code, label, proof }) =>
          proof
          && seats.some(({ category }) => category === code) && (
            <p key={code} class="notice">
              {text.proof(label, proof)}
            </p>
          ),
      )}
      {onChange && <Menu reservation={reservation} terms={terms} onChange={onChange} />}
      <OrderedFood reservation={reservation}>
        <p class="hint">{text.collect(reference)}</p>
      </OrderedFood>
      {breakdown && <Breakdown breakdown={breakdown} total={total} />}
      {children}
      {(status === 'reserved' || status === 'paid') && total.amount > 0 && (
        <p class="hint">{until ? text.inFull(dateAndTime(until)) : tiersText(reservation.refund_tiers)}</p>
      )}
      {tickets.length > 0 && (
        <p class="actions">
          <ReceiptsLink reservation={reservation} />
        </p>
      )}
    </>
  );
}
