// Which rule of a price card applies, for previews. `select_prices` in regional/show decides for real shows.

import type { PriceRule, ShowFormat } from '../../api/types.ts';
import { addDays, DAY_BEGINS } from '../frame/days.ts';

export const FORMATS: Record<ShowFormat, string> = {
  '2d': '2D',
  '3d': '3D',
  '4d': '4D',
  imax: 'IMAX',
  '70mm': '70 mm',
};

export type Conditions = Pick<PriceRule, 'weekdays' | 'times' | 'dates' | 'formats'>;

/** The first matching rule. `day` is the business day. */
export function ruleOn<R extends Conditions>(rules: R[], day: string, time: string, format: ShowFormat) {
  const weekday = new Date(day).getUTCDay() || 7;
  const isWithin = ({ from, until }: { from: string; until: string }) =>
    from < until ? from <= time && time < until : from <= time || time < until;
  return rules.find(
    ({ weekdays, times, dates, formats }) =>
      (!weekdays?.length || weekdays.includes(weekday))
      && (!formats?.length || formats.includes(format))
      && (!dates || (dates.first <= day && day <= dates.last))
      && (!times || isWithin(times)),
  );
}

/** The rule for a local start such as "2026-11-21T20:15". */
export function ruleAt<R extends Conditions>(rules: R[], start: string, format: ShowFormat) {
  const [day, time] = [start.slice(0, 10), start.slice(11, 16)];
  return ruleOn(rules, time < DAY_BEGINS ? addDays(day, -1) : day, time, format);
}

/** The times of a business day at which another rule begins to apply. */
export function periods<R extends Conditions>(rules: R[], day: string, format: ShowFormat) {
  const edges = rules.flatMap(({ times }) => (times?.from && times.until ? [times.from, times.until] : [])).sort();
  return [DAY_BEGINS, ...edges.filter(time => time > DAY_BEGINS), ...edges.filter(time => time < DAY_BEGINS)]
    .map(from => ({ from, rule: ruleOn(rules, day, from, format) }))
    .filter(({ rule }, i, all) => i === 0 || rule !== all[i - 1]!.rule);
}
