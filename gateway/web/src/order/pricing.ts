// What chosen seats will cost under the terms of a show, before they are reserved. It mirrors `bill` in regional/domain, so
// that choosing a seat needs no request. Pure functions.

import type { Money, SalesChannel, SeatType, Show, TaxRate } from '../api/types.ts';
import { order as text } from '../text/order.ts';
import { money } from '../ui/money.ts';
import { tiersText } from './tiers.ts';

const WHOLE_PPM = 1_000_000;

type Seats = { seat: { type: SeatType }; category: string }[];
export type Pricing = ReturnType<typeof pricingOf>;

/** Staff can choose the categories of the counter also in an order of another channel. */
export function pricingOf({ prices, terms }: Pick<Show, 'prices' | 'terms'>, channel: SalesChannel, byStaff = false) {
  const isOffered = (category: string) => {
    const channels = terms?.categories?.find(({ code }) => code === category)?.channels ?? [];
    return !channels.length || channels.includes(channel) || (byStaff && channels.includes('counter'));
  };
  const fees = terms?.fees?.filter(fee => fee.channels.includes(channel)) ?? [];
  const perTicket = fees.reduce((sum, fee) => sum + (fee.per === 'ticket' ? fee.amount.amount : 0), 0);
  return {
    /** Those of this channel, including the fees per ticket. Free tickets have none. */
    prices: prices
      .filter(({ category }) => isOffered(category))
      .map(({ amount: { amount, currency }, ...price }) => ({
        ...price,
        amount: { amount: amount && amount + perTicket, currency },
      })),

    /** Including all fees and tax, which is rounded once for each rate and each of its taxes. */
    total(seats: Seats): Money {
      const byRate = new Map<string, { sum: number; rates: number[] }>();
      const charge = (amount: number, ppm = 0, taxes: TaxRate['taxes'] = []) => {
        const key = JSON.stringify([ppm, taxes]);
        const rates = taxes.length ? taxes.map(({ tax_ppm }) => tax_ppm) : [ppm];
        byRate.set(key, { sum: (byRate.get(key)?.sum ?? 0) + amount, rates });
      };
      const paid = seats.flatMap(
        ({ seat, category }) =>
          prices.find(price => price.seat_type === seat.type && price.category === category)?.amount.amount || [],
      );
      for (const amount of paid) charge(amount, terms?.ticket_tax_ppm, terms?.ticket_taxes);
      for (const { amount, per, tax_ppm, taxes } of fees) {
        charge(amount.amount * (per === 'ticket' ? paid.length : Math.min(paid.length, 1)), tax_ppm, taxes);
      }
      let amount = 0;
      for (const { sum, rates } of byRate.values()) {
        amount += sum;
        if (terms?.prices_exclude_tax) for (const ppm of rates) amount += Math.round((sum * ppm) / WHOLE_PPM);
      }
      return { amount, currency: prices[0]!.amount.currency };
    },

    /** Sentences about fees, tax and cancellations, and about the chosen categories. */
    notes(seats: Seats): string[] {
      const notes = fees.map(
        ({ per, label, amount, refundable }) =>
          text.fee[per](label, money(amount)) + (refundable ? '' : ` ${text.notRefunded}`),
      );
      if (terms?.prices_exclude_tax) notes.push(text.taxInTotal);
      if (channel === 'online' && seats.length) notes.push(tiersText(terms?.refund_tiers));
      for (const { code, label, proof, max_per_order } of terms?.categories ?? []) {
        if (!seats.some(({ category }) => category === code)) continue;
        if (proof) notes.push(text.proof(label, proof));
        if (max_per_order) notes.push(text.limit(label, max_per_order));
      }
      return notes;
    },
  };
}
