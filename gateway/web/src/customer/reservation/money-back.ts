// What happens to the money of a reservation after a cancellation, in words. Pure functions.

import type { Money, Payment, Reservation } from '../../api/types.ts';
import { moneyBack as text } from '../../text/money-back.ts';
import { money } from '../../ui/money.ts';

export type Refunded = Pick<Payment, 'method' | 'status' | 'amount' | 'refunded' | 'owed'> & {
  refunds: { amount: Money }[];
};

export function moneyBack(
  { status, total, exchanged_to }: Pick<Reservation, 'status' | 'total' | 'exchanged_to'>,
  payments: Refunded[],
): string[] {
  const sentences: string[] = [];
  const say = (words: (amount: string) => string, amount: number) => {
    if (amount > 0) sentences.push(words(money({ ...total, amount })));
  };
  const made = payments.filter(({ status }) => status !== 'failed');
  if (!made.length && status !== 'paid') return [text.nothingPaid];
  let kept = 0;
  for (const { method, status, amount, refunded, owed, refunds } of made) {
    if (status === 'pending') {
      say(text.undecided, amount.amount);
      continue;
    }
    // The list has refunds that are under way, but no manual ones. The value of exchanged tickets is no money back.
    const listed = refunds.reduce((sum, refund) => sum + refund.amount.amount, 0);
    const back = Math.max(listed, exchanged_to ? 0 : refunded.amount);
    const isAtCounter = method === 'cash' || method === 'terminal';
    say(method === 'gift_card' ? text.toGiftCard : isAtCounter ? text.atCounter : text.sameWay, back - owed.amount);
    say(text.owed, owed.amount);
    kept += amount.amount - back;
  }
  if (status !== 'paid' && !exchanged_to) say(text.kept, kept);
  return sentences;
}
