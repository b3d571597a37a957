// What the parts of the planner share.

import type { Cinema, FieldError, PriceCard, Show } from '../../api/types.ts';
import { ruleAt } from '../prices/matching.ts';
import { newKey } from '../prices/rates.ts';
import type { Setting } from './edits.ts';
import { type Facts, type Hall, newFacts, type PlannedFilm } from './facts.ts';
import { added, isOpen, type Item } from './plan.ts';
import type { PlanStore } from './use-plan.ts';
import { slotOf, wallTime } from './week.ts';

export type Open =
  | { dialog: 'new'; facts: Facts }
  | { dialog: 'show'; item: Item; errors?: FieldError[] }
  | { dialog: 'move' | 'replace' | 'repeat' | 'cancel'; items: Item[] }
  | { dialog: 'hall'; show: Show; hall?: string }
  | { dialog: 'cancel-begun'; show: Show }
  | { dialog: 'publish' };

export interface Desk extends Setting {
  cinema: Cinema;
  card: PriceCard | undefined;
  days: string[];
  /** The published shows of this week and the one before. */
  shows: Show[];
  /** These shows with the whole plan, by start. */
  items: Item[];
  /** Those of this week. */
  visible: Item[];
  store: PlanStore;
  canEdit: boolean;
  selected: Item[];
  select: (ids: string[]) => void;
  open: (what: Open | undefined) => void;
  /** Tells users of screen readers what has happened. */
  say: (message: string) => void;
}

export const NO_FILM: PlannedFilm = { id: '', title: '', length: null };

export const idsOf = (items: Item[]): string[] => items.map(({ id }) => id);
export const openOnes = (desk: Desk, items: Item[]): Item[] => items.filter(item => isOpen(item, desk.now));

/** After a change of the cinema's currency, the card does not apply. */
export const rulesOf = ({ card, cinema }: Desk) => (card?.currency === cinema.currency ? card.rules : []);

export const ruleFor = (desk: Desk, { starts_at, attributes }: Facts) =>
  ruleAt(rulesOf(desk), wallTime(slotOf(desk.zone, starts_at)), attributes);

export const modelOf = ({ items }: Desk, film: PlannedFilm): Facts | undefined =>
  items.findLast(({ facts }) => facts.film.id === film.id)?.facts;

/** A new show. Where the price card has no rule, it gets the prices of another show in its hall. */
export function proposal(desk: Desk, hall: Hall, film: PlannedFilm, starts_at: string): Facts {
  const facts = newFacts(desk.cinema, hall, film, starts_at, modelOf(desk, film));
  if (ruleFor(desk, facts)) return facts;
  const priced = desk.items.findLast(item => item.facts.hall_id === hall.id && item.facts.prices);
  return { ...facts, prices: priced?.facts.prices ?? null };
}

/** Adds new shows to the plan, and returns their ids. */
export function addShows({ store }: Desk, shows: Facts[]): string[] {
  const entries = shows.map((facts): [string, Facts] => [newKey(), facts]);
  store.change(added(store.plan, entries));
  return entries.map(([id]) => id);
}
