import type { Reservation } from '../../api/types.ts';
import { gifts as text } from '../../text/gifts.ts';
import { money } from '../../ui/money.ts';
import { shortDate } from '../../ui/time.ts';

const STATES = {
  reserved: 'unpaid',
  paid: 'issued',
  refunded: 'returned',
  expired: 'expired',
  canceled: 'expired',
} as const;

/** The orders of gift cards among these reservations. */
export function GiftOrders({ items }: { items: Reservation[] }) {
  const orders = items.filter(({ gift_card }) => gift_card);
  if (!orders.length) return null;
  return (
    <section>
      <h2>{text.cards}</h2>
      <ul class="reservations">
        {orders.map(({ id, status, total, show, reference }) => (
          <li key={id}>
            <a class={`booking ${status}`} style={{ display: 'block' }} href={`/gift-orders/${id}`}>
              <span>
                <strong>{money(total)}</strong>{' '}
                {status !== 'paid' && <span class="state">{text.titles[STATES[status]]}</span>}
                <span class="soft">
                  {show.cinema_name} · {shortDate(show.starts_at_local, total.currency)} · {reference}
                </span>
              </span>
            </a>
          </li>
        ))}
      </ul>
    </section>
  );
}
