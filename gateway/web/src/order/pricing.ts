// What chosen seats will cost under the terms of a show, before they are reserved. It mirrors `bill` in regional/show, so
// that choosing a seat needs no request. Pure functions.

import type { Money, SalesChannel, SeatType, Show } from '../api/types.ts';
import { order as text } from '../text/order.ts';
import { money } from '../ui/money.ts';

const WHOLE_PPM = 1_000_000;

type Seats = { seat: { type: SeatType }; category: string }[];
export type Pricing = ReturnType<typeof pricingOf>;

export function pricingOf({ prices, terms }: Pick<Show, 'prices' | 'terms'>, channel: SalesChannel) {
  const fees = terms?.fees?.filter(fee => fee.channels.includes(channel)) ?? [];
  const perTicket = fees.reduce((sum, fee) => sum + (fee.per === 'ticket' ? fee.amount.amount : 0), 0);
  return {
    /** Including the fees per ticket. Free tickets have none. */
    prices: prices.map(({ amount: { amount, currency }, ...price }) => ({
      ...price,
      amount: { amount: amount && amount + perTicket, currency },
    })),

    /** Including all fees and tax, which is rounded once for each rate. */
    total(seats: Seats): Money {
      const byRate = new Map<number, number>();
      const charge = (amount: number, ppm = 0) => byRate.set(ppm, (byRate.get(ppm) ?? 0) + amount);
      const paid = seats.flatMap(
        ({ seat, category }) =>
          prices.find(price => price.seat_type === seat.type && price.category === category)?.amount.amount || [],
      );
      for (const amount of paid) charge(amount, terms?.ticket_tax_ppm);
      for (const { amount, per, tax_ppm } of fees) {
        charge(amount.amount * (per === 'ticket' ? paid.length : Math.min(paid.length, 1)), tax_ppm);
      }
      let amount = 0;
      for (const [ppm, sum] of byRate)
        amount += sum + (terms?.prices_exclude_tax ? Math.round((sum * ppm) / WHOLE_PPM) : 0);
      return { amount, currency: prices[0]!.amount.currency };
    },

    /** Sentences about fees and tax, and about the chosen categories. */
    notes(seats: Seats): string[] {
      const notes = fees.map(
        ({ per, label, amount, refundable }) =>
          text.fee[per](label, money(amount)) + (refundable ? '' : ` ${text.notRefunded}`),
      );
      if (terms?.prices_exclude_tax) notes.push(text.taxInTotal);
      for (const { code, label, proof, max_per_order } of terms?.categories ?? []) {
        if (!seats.some(({ category }) => category === code)) continue;
        if (proof) notes.push(text.proof(label, proof));
        if (max_per_order) notes.push(text.limit(label, max_per_order));
      }
      return notes;
    },
  };
}
