// Which rule of a price card applies, for previews. `select_prices` in regional/domain decides for real shows.

import type { PriceRule, ShowFormat } from '../../api/types.ts';
import { addDays, DAY_BEGINS } from '../frame/days.ts';

export const FORMATS: Record<ShowFormat, string> = {
  '2d': '2D',
  '3d': '3D',
  '4d': '4D',
  imax: 'IMAX',
  '70mm': '70 mm',
};

export type Conditions = Pick<PriceRule, 'weekdays' | 'times' | 'dates' | 'formats' | 'attributes'>;

/** A show's format, or all its attributes. */
type Version = ShowFormat | readonly string[];

export const attributesOf = (rules: Conditions[]): string[] => [
  ...new Set(rules.flatMap(rule => rule.attributes ?? [])),
];

/** The first matching rule. `day` is the business day. */
export function ruleOn<R extends Conditions>(rules: R[], day: string, time: string, version: Version) {
  const all = new Set([version].flat().map(code => code.toLowerCase()));
  // A show is in 2D if it has no other format.
  all.delete('2d');
  if (!Object.keys(FORMATS).some(format => all.has(format))) all.add('2d');
  const has = (code: string) => all.has(code.toLowerCase());
  const weekday = new Date(day).getUTCDay() || 7;
  const isWithin = ({ from, until }: { from: string; until: string }) =>
    from < until ? from <= time && time < until : from <= time || time < until;
  return rules.find(
    ({ weekdays, times, dates, formats, attributes = [] }) =>
      (!weekdays?.length || weekdays.includes(weekday))
      && (!formats?.length || formats.some(has))
      && attributes.every(has)
      && (!dates || (dates.first <= day && day <= dates.last))
      && (!times || isWithin(times)),
  );
}

/** The rule for a local start such as "2026-11-21T20:15". */
export function ruleAt<R extends Conditions>(rules: R[], start: string, version: Version) {
  const [day, time] = [start.slice(0, 10), start.slice(11, 16)];
  return ruleOn(rules, time < DAY_BEGINS ? addDays(day, -1) : day, time, version);
}

/** The times of a business day at which another rule begins to apply. */
export function periods<R extends Conditions>(rules: R[], day: string, version: Version) {
  const edges = rules.flatMap(({ times }) => (times?.from && times.until ? [times.from, times.until] : [])).sort();
  return [DAY_BEGINS, ...edges.filter(time => time > DAY_BEGINS), ...edges.filter(time => time < DAY_BEGINS)]
    .map(from => ({ from, rule: ruleOn(rules, day, from, version) }))
    .filter(({ rule }, i, all) => i === 0 || rule !== all[i - 1]!.rule);
}
