import type { Reservation } from '../api/types.ts';
import { order as text } from '../text/order.ts';

/** Opens another tab, so that a sale at the counter stays open. Only a reservation that was paid has tickets. */
export const ReceiptsLink = ({ reservation: { id, tickets } }: { reservation: Reservation }) =>
  tickets.length ? (
    <a class="button" href={`/receipts/${id}`} target="_blank">
      {text.receipts}
    </a>
  ) : null;
