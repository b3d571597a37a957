// Prices by seat type and category, as they are typed in. Pure functions.

import { Problem } from '../../api/problem.ts';
import type { Price, SeatType, Show, Terms } from '../../api/types.ts';
import { amounts as text } from '../../text/amounts.ts';
import { ui } from '../../text/ui.ts';
import { parseAmount, plainAmount } from '../frame/amounts.ts';

export interface PriceTable {
  categories: string[];
  /** By `cell(type, category)`. */
  amounts: Record<string, string>;
}

export const cell = (type: SeatType, category: string) => `${type} ${category}`;

/** The usual categories and those of a cinema, with their names. */
export const labelsOf = (terms: Terms | null | undefined): Record<string, string> => ({
  ...ui.categories,
  ...Object.fromEntries(terms?.categories?.map(({ code, label }) => [code, label]) ?? []),
});

/** For each type of seat, the prices of the first show that has any. */
export function pricesOf(shows: Pick<Show, 'prices'>[]): PriceTable {
  const byType = new Map<SeatType, Price[]>();
  for (const { prices } of shows) {
    for (const [type, own] of Map.groupBy(prices, price => price.seat_type))
      if (!byType.has(type)) byType.set(type, own);
  }
  const prices = [...byType.values()].flat();
  return {
    categories: prices.length ? [...new Set(prices.map(({ category }) => category))] : ['adult', 'child'],
    amounts: Object.fromEntries(
      prices.map(({ seat_type, category, amount }) => [cell(seat_type, category), plainAmount(amount)]),
    ),
  };
}

/** The API's form of the table. Empty cells are not offered. */
export function requested({ categories, amounts }: PriceTable, types: SeatType[], currency: string) {
  return types.flatMap(type =>
    categories.flatMap(category => {
      const typed = amounts[cell(type, category)]?.trim();
      if (!typed) return [];
      const amount = parseAmount(typed, currency);
      if (amount === undefined) {
        const message = text.badPrice(ui.seatTypes[type], ui.categories[category] ?? category);
        throw new Problem(422, { code: 'invalid-request', errors: [{ field: 'prices', message }] });
      }
      return [{ seat_type: type, category, amount }];
    }),
  );
}
