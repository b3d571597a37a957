// What a reservation has beside its seats: proofs, food and drink, fees, tax and receipts.

import type { Reservation, Show } from '../../api/types.ts';
import { Breakdown } from '../../order/breakdown.tsx';
import { Menu, OrderedFood } from '../../order/food.tsx';
import { ReceiptsLink } from '../../order/receipts-link.tsx';
import { order as text } from '../../text/order.ts';

interface Props {
  reservation: Reservation;
  terms: Show['terms'];
  /** Absent if food and drink cannot be changed. */
  onChange?: (() => Promise<void>) | undefined;
}

export function Order({ reservation, terms, onChange }: Props) {
  const { breakdown, total, seats, reference, tickets } = reservation;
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
      {tickets.length > 0 && (
        <p class="actions">
          <ReceiptsLink reservation={reservation} />
        </p>
      )}
    </>
  );
}
