// Adds up takings. Pure functions; amounts are in the smallest unit of the cinema's currency.

import type { ShowTakings } from '../../api/types.ts';
import { addDays } from '../frame/days.ts';

const AMOUNTS = ['cash', 'card', 'terminal', 'online', 'refunded', 'total'] as const;
export const FIGURES = ['tickets', ...AMOUNTS] as const;
export type FigureName = (typeof FIGURES)[number];

export interface Sum extends Record<(typeof AMOUNTS)[number], number> {
  key: string;
  items: ShowTakings[];
  tickets: number;
}

export function sumOf(key: string, items: ShowTakings[]): Sum {
  const sum: Sum = { key, items, tickets: 0, cash: 0, card: 0, terminal: 0, online: 0, refunded: 0, total: 0 };
  for (const item of items) {
    sum.tickets += item.tickets;
    for (const name of AMOUNTS) sum[name] += item[name].amount;
  }
  return sum;
}

/** Cinemas without a separate terminal get no column for it. */
export const inUse = <Name extends FigureName>(names: readonly Name[], sums: Sum[]): Name[] =>
  names.filter(name => name !== 'terminal' || sums.some(sum => sum.terminal));

export const sumsBy = (items: ShowTakings[], keyOf: (item: ShowTakings) => string): Sum[] =>
  [...Map.groupBy(items, keyOf)].map(([key, items]) => sumOf(key, items));

/** One sum for each day of the period, also for days without takings. */
export function sumsByDay(items: ShowTakings[], from: string, to: string): Sum[] {
  const days = Map.groupBy(items, item => item.business_date);
  const sums: Sum[] = [];
  for (let day = from; day <= to; day = addDays(day, 1)) sums.push(sumOf(day, days.get(day) ?? []));
  return sums;
}
