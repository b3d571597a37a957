// What a reservation has beside its seats: proofs, food and drink, fees, tax and receipts.

import { read } from '../../api/client.ts';
import type { Reservation } from '../../api/types.ts';
import { Breakdown } from '../../order/breakdown.tsx';
import { Menu, OrderedFood } from '../../order/food.tsx';
import { ReceiptsLink } from '../../order/receipts-link.tsx';
import { order as text } from '../../text/order.ts';
import { useLoad } from '../../ui/hooks.ts';

interface Props {
  reservation: Reservation;
  /** Absent if food and drink cannot be changed. */
  onChange?: (() => Promise<void>) | undefined;
}

export function Order({ reservation, onChange }: Props) {
  const { show_id: id, breakdown, total, seats, reference, tickets } = reservation;
  // A reservation without a breakdown has no terms.
  const { data: terms } = useLoad(
    async () => breakdown && (await read('/v1/shows/{id}', { path: { id } })).terms,
    [id],
  );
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
