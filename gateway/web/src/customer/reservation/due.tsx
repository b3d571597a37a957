import type { Payment, Reservation } from '../../api/types.ts';
import { booking as text } from '../../text/booking.ts';
import { money } from '../../ui/money.ts';

/** The lines from the total to what is left to pay. The last credit is the remainder, so they always add up. */
export function Due({ reservation, payments }: { reservation: Reservation; payments: Payment[] }) {
  const { total, due = total, exchanged_from } = reservation;
  const covered = total.amount - due.amount;
  if (covered <= 0) return null;
  const cards = payments
    .filter(({ method, status }) => method === 'gift_card' && status !== 'failed' && status !== 'pending')
    .reduce((sum, { amount, refunded }) => sum + amount.amount - refunded.amount, 0);
  const credit = (label: string, amount: number) =>
    amount > 0 && (
      <tr>
        <th scope="row">{label}</th>
        <td>−{money({ ...total, amount })}</td>
      </tr>
    );
  return (
    <table class="breakdown due">
      <tbody>
        {credit(text.giftCard, Math.min(cards, covered))}
        {credit(exchanged_from ? text.oldTickets : text.paidBefore, covered - cards)}
        <tr class="total">
          <th scope="row">{text.due}</th>
          <td>{money(due)}</td>
        </tr>
      </tbody>
    </table>
  );
}
