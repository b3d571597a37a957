// The changes that are not published yet, and the programme as it will be with them. Pure functions.

import type { Show } from '../../api/types.ts';
import { changesOf, type Facts, factsOf, freeAt } from './facts.ts';
import { type Slot, slotOf } from './week.ts';

export interface Edit {
  facts: Facts;
  /** The published show as it was when the change began. A new show has none. */
  was?: { facts: Facts; revision: number; sold: number };
  /** The reason, if the show is to be canceled. */
  cancel?: string;
}

/** By the id of the show. New shows have ids of their own. */
export type Plan = Record<string, Edit>;

export type State = 'published' | 'new' | 'changed' | 'canceling' | 'canceled';

/** A show on the board. */
export interface Item extends Slot {
  id: string;
  facts: Facts;
  state: State;
  /** The published show, if it is among the loaded ones. */
  show?: Show | undefined;
}

const stateOf = ({ was, cancel }: Edit): State => (cancel !== undefined ? 'canceling' : was ? 'changed' : 'new');

export const itemOf = (zone: string, id: string, edit: Edit, show?: Show): Item => ({
  id,
  facts: edit.facts,
  state: stateOf(edit),
  show,
  ...slotOf(zone, edit.facts.starts_at),
});

/** By start. */
export function itemsOf(zone: string, shows: Show[], plan: Plan): Item[] {
  const published = new Map(shows.map(show => [show.id, show]));
  const unchanged = (show: Show): Item => ({
    ...itemOf(zone, show.id, { facts: factsOf(show) }, show),
    state: show.status === 'canceled' ? 'canceled' : 'published',
  });
  return [
    ...shows.filter(({ id }) => !plan[id]).map(unchanged),
    ...Object.entries(plan).map(([id, edit]) => itemOf(zone, id, edit, published.get(id))),
  ].sort((a, b) => Date.parse(a.facts.starts_at) - Date.parse(b.facts.starts_at));
}

export const takesPlace = ({ state }: Item): boolean => state !== 'canceled' && state !== 'canceling';

/** Whether it can be changed. A published show cannot once it has begun. */
export const isOpen = (item: Item, now: number): boolean =>
  takesPlace(item) && (item.state === 'new' || Date.parse(item.show?.starts_at ?? item.facts.starts_at) > now);

export const hasBookings = ({ show }: Item): boolean => !!show && show.availability.sold + show.availability.held > 0;

const baseOf = (show: Show) => ({ facts: factsOf(show), revision: show.revision, sold: show.availability.sold });

export const without = (plan: Plan, ids: string[]): Plan =>
  ids.some(id => plan[id]) ? Object.fromEntries(Object.entries(plan).filter(([id]) => !ids.includes(id))) : plan;

/** A show that is back at its published facts has no edit. */
function withEdit(plan: Plan, id: string, edit: Edit): Plan {
  const isIdle = edit.was && edit.cancel === undefined && !Object.keys(changesOf(edit.was.facts, edit.facts)).length;
  return isIdle ? without(plan, [id]) : { ...plan, [id]: edit };
}

const wasOf = (plan: Plan, { id, show }: Item) => (plan[id] ? plan[id].was : show && baseOf(show));

export const changed = (plan: Plan, items: Item[], change: (item: Item) => Facts): Plan =>
  items.reduce((plan, item) => withEdit(plan, item.id, { facts: change(item), was: wasOf(plan, item) }), plan);

export const added = (plan: Plan, shows: [id: string, facts: Facts][]): Plan =>
  shows.length ? { ...plan, ...Object.fromEntries(shows.map(([id, facts]) => [id, { facts }])) } : plan;

/** New shows disappear. Published ones are to be canceled, at their published place. */
export const removed = (plan: Plan, items: Item[], reason: string): Plan =>
  items.reduce((plan, item) => {
    const was = wasOf(plan, item);
    return was ? { ...plan, [item.id]: { facts: was.facts, was, cancel: reason } } : without(plan, [item.id]);
  }, plan);

/** Applies an edit to the version that somebody else has saved. What only they have changed stays. */
export function rebased(plan: Plan, show: Show): Plan {
  const edit = plan[show.id];
  if (!edit?.was) return plan;
  if (show.status === 'canceled') return without(plan, [show.id]);
  const was = baseOf(show);
  return withEdit(plan, show.id, { ...edit, was, facts: { ...was.facts, ...changesOf(edit.was.facts, edit.facts) } });
}

/** The shows that begin before their hall is free. `items` are sorted by start. */
export function overlapping(items: Item[]): Set<string> {
  const free = new Map<string, number>();
  const early = new Set<string>();
  for (const { id, facts } of items.filter(takesPlace)) {
    const until = free.get(facts.hall_id) ?? 0;
    if (Date.parse(facts.starts_at) < until) early.add(id);
    free.set(facts.hall_id, Math.max(until, freeAt(facts)));
  }
  return early;
}
