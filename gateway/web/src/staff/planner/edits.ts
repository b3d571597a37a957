// What a manager can do with several shows at once. Pure functions; `now` is in milliseconds.

import { type Facts, freeAt, type Hall, inHall, type PlannedFilm } from './facts.ts';
import { changed, hasBookings, isOpen, type Item, type Plan, takesPlace } from './plan.ts';
import { DAY_MINUTES, daysBetween, instantOf, MINUTE_MS, shifted, slotOf, snap } from './week.ts';

export interface Setting {
  zone: string;
  /** In the order of the board. */
  halls: Hall[];
  now: number;
}

export interface Shift {
  minutes?: number;
  days?: number;
  /** By how many places in the list of halls, or the id of one. */
  halls?: number | string;
}

/** The facts after the shift. Undefined if that leads into the past, or to no hall that takes shows. */
export function shiftedFacts({ zone, halls, now }: Setting, facts: Facts, by: Shift): Facts | undefined {
  const place = halls.findIndex(({ id }) => id === facts.hall_id);
  const hall = typeof by.halls === 'string' ? halls.find(({ id }) => id === by.halls) : halls[place + (by.halls ?? 0)];
  const starts_at = shifted(zone, facts.starts_at, by.days ?? 0, by.minutes);
  if (!hall || (hall.retired && hall.id !== facts.hall_id) || Date.parse(starts_at) <= now) return undefined;
  return { ...inHall(facts, hall, halls), starts_at };
}

/** All shows move, or none: the result is then undefined. */
export function moved(setting: Setting, plan: Plan, items: Item[], by: Shift): Plan | undefined {
  const targets = new Map(items.map(item => [item, shiftedFacts(setting, item.facts, by)]));
  return [...targets.values()].every(Boolean) ? changed(plan, items, item => targets.get(item)!) : undefined;
}

/** Copies at the same time by the clock. Those in the past, and where the hall has a show at that very time, are left out. */
export function copies(setting: Setting, all: Item[], wanted: [Facts, Shift][]): Facts[] {
  const placeOf = ({ hall_id, starts_at }: Facts) => hall_id + starts_at;
  const taken = new Set(all.filter(takesPlace).map(({ facts }) => placeOf(facts)));
  const closed = new Set(setting.halls.flatMap(({ id, retired }) => (retired ? id : [])));
  return wanted.flatMap(([facts, by]) => {
    const copy = shiftedFacts(setting, facts, by);
    if (!copy || closed.has(copy.hall_id) || taken.has(placeOf(copy))) return [];
    taken.add(placeOf(copy));
    return {
      ...copy,
      on_sale_at: facts.on_sale_at && shifted(setting.zone, facts.on_sale_at, by.days ?? 0, by.minutes),
    };
  });
}

/** The shows for a week, from those of the week before. A private show is an event of its own, and is not repeated. */
export function fromLastWeek(setting: Setting, all: Item[], week: string): Facts[] {
  const isModel = (item: Item) => {
    const before = daysBetween(item.day, week);
    return before >= 1 && before <= 7 && takesPlace(item) && item.facts.visibility !== 'private';
  };
  return copies(
    setting,
    all,
    all.filter(isModel).map(({ facts }) => [facts, { days: 7 }]),
  );
}

/** Copies of the shows on other business days. */
export function repeated(setting: Setting, all: Item[], shows: Facts[], days: string[]): Facts[] {
  const onDays = (facts: Facts): [Facts, Shift][] => {
    const own = slotOf(setting.zone, facts.starts_at).day;
    return days.filter(day => day !== own).map(day => [facts, { days: daysBetween(own, day) }]);
  };
  return copies(setting, all, shows.flatMap(onDays));
}

/** Shows with bookings keep their film. `length` is for a film without one. */
export const withFilm = (plan: Plan, items: Item[], film: PlannedFilm, length: number | null): Plan =>
  changed(
    plan,
    items.filter(item => !hasBookings(item) && item.facts.film.id !== film.id),
    ({ facts }) => ({ ...facts, film, runtime_min: length }),
  );

const rounded = (at: number) => snap(at / MINUTE_MS, Math.ceil) * MINUTE_MS;

/** Starts the shows `early` as soon as their hall is free, and those after them as far as they then have to. */
export function withRoom({ now }: Setting, plan: Plan, all: Item[], early: Set<string>): Plan {
  const halls = new Map<string, { free: number; isPushed: boolean }>();
  return all.filter(takesPlace).reduce((plan, item) => {
    const { free, isPushed } = halls.get(item.facts.hall_id) ?? { free: 0, isPushed: false };
    const moves = Date.parse(item.facts.starts_at) < free && (isPushed || early.has(item.id)) && isOpen(item, now);
    const facts = moves ? { ...item.facts, starts_at: new Date(rounded(free)).toISOString() } : item.facts;
    halls.set(facts.hall_id, { free: Math.max(free, freeAt(facts)), isPushed: moves });
    return moves ? changed(plan, [item], () => facts) : plan;
  }, plan);
}

const USUAL_START = 20 * 60;

/** A start for one more show on a day in a hall: after its last one, or in the evening, and not in the past. */
export function nextStart({ zone, now }: Setting, lane: Item[], day: string): string {
  const ends = lane.filter(takesPlace).map(({ facts }) => rounded(freeAt(facts)));
  const at = (minute: number) => Date.parse(instantOf(zone, { day, minute }));
  const last = Math.max(...ends);
  const start = ends.length && last < at(DAY_MINUTES) ? last : at(USUAL_START);
  return new Date(start > now ? start : rounded(now + 30 * MINUTE_MS)).toISOString();
}
