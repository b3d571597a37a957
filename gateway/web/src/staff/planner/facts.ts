// What a manager decides about a show, and where a new show takes it from. Pure functions.

import type { components } from '../../api/schema.d.ts';
import type { Cinema, CinemaDetails, Show, TaxRate } from '../../api/types.ts';
import { MINUTE_MS } from './week.ts';

export type Schemas = components['schemas'];
export type Hall = CinemaDetails['halls'][number];

export interface PlannedFilm {
  id: string;
  title: string;
  /** Null if it is unknown. */
  length: number | null;
}

/** The names are those of the API. */
export interface Facts {
  film: PlannedFilm;
  hall_id: string;
  /** As `toISOString` writes it, so that equal times are equal texts. */
  starts_at: string;
  /** Null: the film's. */
  runtime_min: number | null;
  advertising_min: number;
  interval_min: number;
  cleaning_min: number;
  audio_language: string | null;
  subtitle_language: string | null;
  attributes: string[];
  note: string | null;
  visibility: Show['visibility'];
  free_seating: boolean;
  on_sale_at: string | null;
  sale_ends_min: Schemas['SaleEnds'];
  /** Null or absent: the share of the price card. */
  counter_quota?: number | null;
  max_seats_per_customer: number | null;
  single_gap_rule: boolean;
  re_entry: boolean;
  /** Null: those of the price card. */
  prices: Schemas['NewPrice'][] | null;
  /** Null: that of the price card. */
  ticket_tax: TaxRate | null;
}

const USUAL_SEAT_LIMIT = 10;

const normal = (at: string) => new Date(at).toISOString();

export function factsOf(show: Show): Facts {
  const { terms, has_own_runtime, runtime_min } = show;
  return {
    film: { id: show.movie_id, title: show.title, length: has_own_runtime ? null : runtime_min },
    hall_id: show.hall_id,
    starts_at: normal(show.starts_at),
    runtime_min: has_own_runtime ? runtime_min : null,
    advertising_min: show.advertising_min,
    interval_min: show.interval_min,
    cleaning_min: show.cleaning_min,
    audio_language: show.audio_language ?? null,
    subtitle_language: show.subtitle_language ?? null,
    attributes: show.attributes,
    note: show.note ?? null,
    visibility: show.visibility,
    free_seating: !!show.free_seating,
    on_sale_at: show.on_sale_at ? normal(show.on_sale_at) : null,
    sale_ends_min: show.sale_ends_min ?? {},
    counter_quota: show.counter_quota ?? null,
    max_seats_per_customer: show.max_seats_per_customer ?? null,
    single_gap_rule: show.single_gap_rule,
    re_entry: show.re_entry,
    prices: show.prices_from_card
      ? null
      : show.prices.map(({ seat_type, category, amount }) => ({ seat_type, category, amount: amount.amount })),
    ticket_tax: terms?.own_ticket_tax ? { tax_ppm: terms.ticket_tax_ppm ?? 0, taxes: terms.ticket_taxes ?? [] } : null,
  };
}

/** A new show by the defaults of its cinema and hall. `model` is another show of the film, whose version it takes. */
export function newFacts(
  cinema: Pick<Cinema, 'show_defaults'>,
  hall: Hall,
  film: PlannedFilm,
  starts_at: string,
  model?: Facts,
): Facts {
  const usual = cinema.show_defaults ?? {};
  return {
    film,
    hall_id: hall.id,
    starts_at,
    runtime_min: model?.runtime_min ?? null,
    advertising_min: usual.advertising_min ?? 0,
    interval_min: model?.interval_min ?? 0,
    cleaning_min: hall.cleaning_min,
    audio_language: (model ?? usual).audio_language ?? null,
    subtitle_language: (model ?? usual).subtitle_language ?? null,
    attributes: [],
    note: null,
    visibility: 'public',
    free_seating: hall.free_seating,
    on_sale_at: null,
    sale_ends_min: { online: usual.online_sale_ends_min, counter: usual.counter_sale_ends_min },
    max_seats_per_customer: usual.max_seats_per_customer ?? USUAL_SEAT_LIMIT,
    single_gap_rule: !!usual.single_gap_rule,
    re_entry: !!usual.re_entry,
    prices: null,
    ticket_tax: null,
  };
}

/** What the show took from its hall follows the new one; what was set for the show stays. */
export function inHall(facts: Facts, hall: Hall, halls: Hall[]): Facts {
  const old = halls.find(({ id }) => id === facts.hall_id);
  const { cleaning_min, free_seating } = facts;
  return {
    ...facts,
    hall_id: hall.id,
    cleaning_min: cleaning_min === old?.cleaning_min ? hall.cleaning_min : cleaning_min,
    free_seating: free_seating === old?.free_seating ? hall.free_seating : free_seating,
  };
}

/** Minutes from the start to the end of the film. */
export const lengthOf = ({ advertising_min, runtime_min, film, interval_min }: Facts): number =>
  advertising_min + (runtime_min ?? film.length ?? 0) + interval_min;

/** When the hall is free again, in milliseconds. */
export const freeAt = (facts: Facts): number =>
  Date.parse(facts.starts_at) + (lengthOf(facts) + facts.cleaning_min) * MINUTE_MS;

/** A text that is the same for equal values, whatever the order of their members and items. */
function canonical(value: unknown): string {
  if (value === null || typeof value !== 'object') return JSON.stringify(value ?? null);
  const parts = Array.isArray(value)
    ? value.map(canonical)
    : Object.entries(value).flatMap(([name, member]) => ((member ?? null) === null ? [] : name + canonical(member)));
  return `{${parts.sort().join()}}`;
}

/** The facts that differ from those before. A corrected title or length does not make another film. */
export const changesOf = (before: Facts, after: Facts): Partial<Facts> =>
  Object.fromEntries(
    Object.entries(after).filter(([name, value]) =>
      name === 'film' ? after.film.id !== before.film.id : canonical(value) !== canonical(before[name as keyof Facts]),
    ),
  );
