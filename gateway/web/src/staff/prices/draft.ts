// A price card as it is typed in, and its conversion from and to the API's form. Pure functions.

import { Problem } from '../../api/problem.ts';
import type { Fee, NewPriceCard, PriceCard, PriceRule, RefundTier, SalesChannel, SeatType } from '../../api/types.ts';
import { DEFAULT_TIERS, inUnits, type Unit, UNIT_SECS } from '../../order/tiers.ts';
import { prices as text } from '../../text/prices.ts';
import { ui } from '../../text/ui.ts';
import { categoryName } from '../../ui/category.ts';
import { USUAL_COUNTER_TERMS } from '../../ui/sale.ts';
import { parseAmount, plainAmount } from '../frame/amounts.ts';
import { cell } from './price-table.ts';
import { newKey, type RateDraft, rateDraft, rateOf } from './rates.ts';

export const SEAT_TYPES = Object.keys(ui.seatTypes) as SeatType[];
const CHANNELS = Object.keys(text.channels) as SalesChannel[];
const LARGEST_CASH_STEP = 100_000;

/** What a change of tax can apply to: tickets, or the fee or item with a key. */
export const TICKETS = 'tickets';
export const subject = (list: 'fees' | 'items', key: string): string => `${list}.${key}`;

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
  rate: RateDraft;
}
export type FeeDraft = ItemDraft & Pick<Fee, 'per' | 'channels' | 'refundable'>;
export interface TierDraft {
  key: string;
  count: string;
  unit: Unit;
  percent: string;
  fee: string;
}
export interface Draft {
  rules: RuleDraft[];
  categories: (Entry & { proof: string; most: string; channels: SalesChannel[] })[];
  fees: FeeDraft[];
  items: ItemDraft[];
  tiers: TierDraft[];
  ticketRate: RateDraft;
  /** Without `subjects`, a change applies to everything. */
  taxChanges: { key: string; day: string; subjects: string[]; rate: RateDraft }[];
  cashStep: string;
  counter: { online: boolean; release: string; quota: string };
  excludesTax: boolean;
  company: string;
  address: string;
  taxId: string;
}

export function draftOf({ rules, terms, currency, tax_changes = [] }: PriceCard): Draft {
  const { categories = [], fees = [], items = [], seller } = terms;
  const { online, release_min, quota_percent } = terms.pay_at_counter ?? USUAL_COUNTER_TERMS;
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
        channels: own?.channels ?? [],
      };
    }),
    fees: fees.map(({ amount, tax_ppm, taxes, ...fee }) => ({
      ...fee,
      key: fee.code,
      amount: plainAmount(amount),
      rate: rateDraft(tax_ppm, taxes),
    })),
    items: items.map(({ price, tax_ppm, taxes, ...item }) => ({
      ...item,
      key: item.code,
      amount: plainAmount(price),
      rate: rateDraft(tax_ppm, taxes),
    })),
    tiers: (terms.refund_tiers ?? DEFAULT_TIERS).map(({ until_secs_before_start, percent, fee_per_ticket }) => {
      const [count, unit] = inUnits(until_secs_before_start);
      const fee = fee_per_ticket ? plainAmount(fee_per_ticket) : '';
      return { key: newKey(), count: String(count), unit, percent: String(percent), fee };
    }),
    ticketRate: rateDraft(terms.ticket_tax_ppm, terms.ticket_taxes),
    taxChanges: tax_changes.map(change => ({
      key: newKey(),
      day: change.first_day,
      subjects: [
        ...(change.tickets ? [TICKETS] : []),
        ...(['fees', 'items'] as const).flatMap(list => change[list]?.map(code => subject(list, code)) ?? []),
      ],
      rate: rateDraft(change.tax_ppm, change.taxes),
    })),
    cashStep: terms.cash_rounding ? plainAmount({ amount: terms.cash_rounding, currency }) : '',
    counter: { online, release: String(release_min), quota: String(quota_percent) },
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

const invalid = (field: string, message: string) =>
  new Problem(422, { code: 'invalid-request', errors: [{ field, message }] });

function moneyOf(typed: string, currency: string, field: string) {
  const amount = parseAmount(typed, currency);
  if (amount !== undefined) return { amount, currency };
  throw invalid(field, text.badAmount);
}

/** The API states its limits in minor units, which is not how staff type them. */
function cashStepOf(typed: string, currency: string): number {
  const step = parseAmount(typed, currency);
  if (step && step <= LARGEST_CASH_STEP) return step;
  const plain = (amount: number) => plainAmount({ amount, currency });
  throw invalid('terms.cash_rounding', text.between(plain(1), plain(LARGEST_CASH_STEP)));
}

function counterTermsOf({ online, release, quota }: Draft['counter']) {
  const terms = { online, release_min: Number(release), quota_percent: Number(quota) };
  return JSON.stringify(terms) === JSON.stringify(USUAL_COUNTER_TERMS) ? null : terms;
}

/** Throws a `Problem` for the first fee that cannot be read. */
export const tiersOf = (tiers: TierDraft[], currency: string): RefundTier[] =>
  tiers.map(({ count, unit, percent, fee }, at) => ({
    until_secs_before_start: Math.round(Number(count) * UNIT_SECS[unit]),
    percent: Number(percent),
    ...(fee.trim() && { fee_per_ticket: moneyOf(fee, currency, `terms.refund_tiers[${at}].fee_per_ticket`) }),
  }));

/** Throws a `Problem` for the first amount that cannot be read. */
export function cardOf(draft: Draft, currency: string): NewPriceCard {
  const money = (typed: string, field: string) => moneyOf(typed, currency, field);
  const categories = withCodes(draft.categories, 'category');
  const priced = { fees: withCodes(draft.fees, 'fee'), items: withCodes(draft.items, 'item') };
  const [ticketRate, tiers] = [rateOf(draft.ticketRate), tiersOf(draft.tiers, currency)];
  return {
    currency,
    rules: draft.rules.map(({ key: _, amounts, ...rule }, at) => ({
      attributes: [],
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
      ticket_tax_ppm: ticketRate.tax_ppm,
      ticket_taxes: ticketRate.taxes,
      refund_tiers: JSON.stringify(tiers) === JSON.stringify(DEFAULT_TIERS) ? null : tiers,
      cash_rounding: draft.cashStep.trim() ? cashStepOf(draft.cashStep, currency) : null,
      pay_at_counter: counterTermsOf(draft.counter),
      categories: categories.map(({ code, label, proof, most, channels }) => ({
        code,
        label,
        proof: proof.trim() || null,
        max_per_order: Number(most) || null,
        channels: channels.length < CHANNELS.length ? channels : [],
      })),
      fees: priced.fees.map(({ key: _, amount, rate, channels, ...fee }, at) => ({
        ...fee,
        amount: money(amount, `terms.fees[${at}].amount`),
        channels: channels.length ? channels : CHANNELS,
        ...rateOf(rate),
      })),
      items: priced.items.map(({ code, label, amount, rate }, at) => ({
        code,
        label,
        price: money(amount, `terms.items[${at}].price`),
        ...rateOf(rate),
      })),
    },
    tax_changes: draft.taxChanges.map(({ day, subjects, rate }) => {
      const applies = (to: string) => !subjects.length || subjects.includes(to);
      const codes = (list: 'fees' | 'items') =>
        priced[list].flatMap(({ key, code }) => (applies(subject(list, key)) ? code : []));
      return { first_day: day, tickets: applies(TICKETS), fees: codes('fees'), items: codes('items'), ...rateOf(rate) };
    }),
  };
}

/** Fields that the API keeps if a request omits them. */
const OPTIONAL = /^(taxes|ticket_taxes|refund_tiers|cash_rounding|pay_at_counter|tax_changes|attributes)$/;

/**
 * Omits the empty optional fields, unless the saved card has some that must be removed. During an upgrade, the previous
 * release then accepts the card.
 */
export function withoutUnused(card: NewPriceCard, { rules, terms, tax_changes }: PriceCard): NewPriceCard {
  const { categories = [], fees = [], items = [] } = terms;
  const isUsed =
    [tax_changes, terms.ticket_taxes, terms.refund_tiers, terms.cash_rounding, terms.pay_at_counter].some(Boolean)
    || rules.some(({ attributes }) => attributes)
    || categories.some(({ channels }) => channels)
    || [...fees, ...items].some(({ taxes }) => taxes);
  const isUnused = (key: string, value: unknown) =>
    value === null
      ? OPTIONAL.test(key)
      : Array.isArray(value) && !value.length && key !== 'refund_tiers' && (key === 'channels' || OPTIONAL.test(key));
  if (isUsed) return card;
  return JSON.parse(
    JSON.stringify(card, (key, value: unknown) => (isUnused(key, value) ? undefined : value)),
  ) as NewPriceCard;
}

/** Adds the entry that an error is about, such as "Rule 2", to its message. */
export function located(problem: Problem): Problem {
  const errors = problem.errors.map(({ field, message }) => {
    const [, list, at] = /(rules|categories|fees|items|tiers|tax_changes)\[(\d+)/.exec(field) ?? [];
    const other = field.includes('cash') ? text.cash : field.includes('tax') ? text.tax : field;
    return { field, message: `${list ? text[list as 'rules'].entry(Number(at) + 1) : other}: ${message}` };
  });
  return errors.length ? new Problem(problem.status, { code: problem.code, errors }) : problem;
}
