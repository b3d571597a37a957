// A price card as it is typed in, and its conversion from and to the API's form. Pure functions.

import { Problem } from '../../api/problem.ts';
import type { Fee, NewPriceCard, PriceCard, PriceRule, SalesChannel, SeatType } from '../../api/types.ts';
import { prices as text } from '../../text/prices.ts';
import { ui } from '../../text/ui.ts';
import { categoryName } from '../../ui/category.ts';
import { parseAmount, plainAmount } from '../frame/amounts.ts';
import { cell } from '../timetable/price-table.ts';

export const SEAT_TYPES = Object.keys(ui.seatTypes) as SeatType[];
const CHANNELS = Object.keys(text.channels) as SalesChannel[];
const PPM_PER_PERCENT = 10_000;

export interface RuleDraft extends Omit<PriceRule, 'prices'> {
  key: string;
  /** By `cell(type, key of the category)`. */
  amounts: Record<string, string>;
}
/** `key` identifies an entry on the page. A new entry gets its `code` when it is saved, and keeps it. */
interface Entry {
  key: string;
  code?: string;
  label: string;
}
export interface ItemDraft extends Entry {
  amount: string;
  rate: string;
}
export type FeeDraft = ItemDraft & Pick<Fee, 'per' | 'channels' | 'refundable'>;
export interface Draft {
  rules: RuleDraft[];
  categories: (Entry & { proof: string; most: string })[];
  fees: FeeDraft[];
  items: ItemDraft[];
  ticketRate: string;
  excludesTax: boolean;
  company: string;
  address: string;
  taxId: string;
}

export const newKey = (): string => crypto.randomUUID();
const percent = (ppm = 0) => String(ppm / PPM_PER_PERCENT);
const ppm = (percent: string) => Math.round(Number(percent) * PPM_PER_PERCENT);

export function draftOf({ rules, terms, currency }: PriceCard): Draft {
  const { categories = [], fees = [], items = [], seller } = terms;
  const codes = new Set([
    ...rules.flatMap(({ prices }) => prices.map(({ category }) => category)),
    ...categories.map(({ code }) => code),
  ]);
  return {
    rules: rules.map(({ prices, ...rule }) => ({
      ...rule,
      key: newKey(),
      amounts: Object.fromEntries(
        prices.map(({ seat_type, category, amount }) => [cell(seat_type, category), plainAmount({ amount, currency })]),
      ),
    })),
    categories: (codes.size ? [...codes] : ['adult', 'child']).map(code => {
      const own = categories.find(category => category.code === code);
      return {
        key: code,
        code,
        label: categoryName(code, terms),
        proof: own?.proof ?? '',
        most: String(own?.max_per_order ?? ''),
      };
    }),
    fees: fees.map(({ amount, tax_ppm, ...fee }) => ({
      ...fee,
      key: fee.code,
      amount: plainAmount(amount),
      rate: percent(tax_ppm),
    })),
    items: items.map(({ price, tax_ppm, ...item }) => ({
      ...item,
      key: item.code,
      amount: plainAmount(price),
      rate: percent(tax_ppm),
    })),
    ticketRate: percent(terms.ticket_tax_ppm),
    excludesTax: !!terms.prices_exclude_tax,
    company: seller?.name ?? '',
    address: seller?.address ?? '',
    taxId: seller?.tax_id ?? '',
  };
}

/** Derives the codes of new entries from their labels, so that reports are readable. */
function withCodes<T extends Entry>(entries: T[], fallback: string): (T & { code: string })[] {
  const used = new Set(entries.map(({ code }) => code));
  return entries.map(entry => {
    const words = entry.label
      .normalize('NFKD')
      .replace(/\p{M}/gu, '')
      .toLowerCase()
      .match(/[a-z][a-z0-9]*/g);
    const stem = words?.join('_').slice(0, 28) ?? fallback;
    let code = entry.code ?? stem;
    for (let n = 2; !entry.code && used.has(code); n++) code = `${stem}_${n}`;
    used.add(code);
    return { ...entry, code };
  });
}

/** Throws a `Problem` for the first amount that cannot be read. */
export function cardOf(draft: Draft, currency: string): NewPriceCard {
  const money = (typed: string, field: string) => {
    const amount = parseAmount(typed, currency);
    if (amount !== undefined) return { amount, currency };
    throw new Problem(422, { code: 'invalid-request', errors: [{ field, message: text.badAmount }] });
  };
  const categories = withCodes(draft.categories, 'category');
  return {
    currency,
    rules: draft.rules.map(({ key: _, amounts, ...rule }, at) => ({
      ...rule,
      prices: SEAT_TYPES.flatMap(seat_type =>
        categories.flatMap(({ key, code }) => {
          const typed = amounts[cell(seat_type, key)]?.trim();
          return typed ? { seat_type, category: code, amount: money(typed, `rules[${at}]`).amount } : [];
        }),
      ),
    })),
    terms: {
      seller: draft.company ? { name: draft.company, address: draft.address, tax_id: draft.taxId || null } : null,
      prices_exclude_tax: draft.excludesTax,
      ticket_tax_ppm: ppm(draft.ticketRate),
      categories: categories.map(({ code, label, proof, most }) => ({
        code,
        label,
        proof: proof.trim() || null,
        max_per_order: Number(most) || null,
      })),
      fees: withCodes(draft.fees, 'fee').map(({ key: _, amount, rate, channels, ...fee }, at) => ({
        ...fee,
        amount: money(amount, `terms.fees[${at}]`),
        channels: channels.length ? channels : CHANNELS,
        tax_ppm: ppm(rate),
      })),
      items: withCodes(draft.items, 'item').map(({ code, label, amount, rate }, at) => ({
        code,
        label,
        price: money(amount, `terms.items[${at}]`),
        tax_ppm: ppm(rate),
      })),
    },
  };
}

/** Adds the entry that an error is about, such as "Rule 2", to its message. */
export function located(problem: Problem): Problem {
  const errors = problem.errors.map(({ field, message }) => {
    const [, list, at] = /(rules|categories|fees|items)\[(\d+)/.exec(field) ?? [];
    return { field, message: `${list ? text[list as 'rules'].entry(Number(at) + 1) : field}: ${message}` };
  });
  return errors.length ? new Problem(problem.status, { code: problem.code, errors }) : problem;
}
