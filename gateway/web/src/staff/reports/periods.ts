// The days of a report, and those that it is compared with. Pure functions; all days are business days.

import { addDays } from '../frame/days.ts';

export interface Days {
  from: string;
  to: string;
}

export const PRESETS = ['today', 'yesterday', 'week', 'last-week', '7', '30'] as const;
export type Preset = (typeof PRESETS)[number];

export const COMPARISONS = ['before', 'week', 'year', 'none'] as const;
export type Comparison = (typeof COMPARISONS)[number];

/** The longest report of the API. */
export const MAX_DAYS = 366;

const at = (day: string) => Date.parse(`${day}T00:00Z`);
export const lengthOf = ({ from, to }: Days): number => (at(to) - at(from)) / 86_400_000 + 1;
const shifted = ({ from, to }: Days, days: number): Days => ({ from: addDays(from, days), to: addDays(to, days) });

/** `weekStartsOn` is 1 for Monday. The present cinema week ends today. */
export function daysOf(preset: Preset, today: string, weekStartsOn: number): Days {
  const weekBegan = addDays(today, -((new Date(at(today)).getUTCDay() + 7 - weekStartsOn) % 7));
  if (preset === 'week') return { from: weekBegan, to: today };
  if (preset === 'last-week') return { from: addDays(weekBegan, -7), to: addDays(weekBegan, -1) };
  if (preset === 'yesterday') return shifted({ from: today, to: today }, -1);
  return { from: addDays(today, preset === 'today' ? 0 : 1 - Number(preset)), to: today };
}

/** As many days as `days` has. A week that has just begun, and a year ago, have the same weekdays. */
export function compared(days: Days, comparison: Comparison, preset?: Preset): Days | undefined {
  if (comparison === 'none') return undefined;
  return shifted(days, -{ before: preset === 'week' ? 7 : lengthOf(days), week: 7, year: 364 }[comparison]);
}

/** Why the API would not report these days, or those of a year earlier. */
export function faultOf(days: Days): 'date' | 'order' | 'length' | undefined {
  const isDay = (day: string) =>
    /^2\d{3}-\d\d-\d\d$/.test(day) && day >= '2002' && at(day) > 0 && addDays(day, 0) === day;
  if (!isDay(days.from) || !isDay(days.to)) return 'date';
  if (days.to < days.from) return 'order';
  return lengthOf(days) > MAX_DAYS ? 'length' : undefined;
}

/** What the page shows. It is kept in the address, so that a reload and a link show the same. */
export interface Choice {
  period: Preset | Days;
  comparison: Comparison;
}

export function choiceIn(query: URLSearchParams): Choice {
  const days = { from: query.get('from') ?? '', to: query.get('to') ?? '' };
  return {
    period: PRESETS.find(name => name === query.get('period')) ?? (faultOf(days) ? '7' : days),
    comparison: COMPARISONS.find(name => name === query.get('compare')) ?? 'before',
  };
}

export const queryOf = ({ period, comparison }: Choice): URLSearchParams =>
  new URLSearchParams({
    ...(typeof period === 'string' ? { period } : period),
    ...(comparison !== 'before' && { compare: comparison }),
  });

/** The relative change; undefined if there is nothing to measure it by. */
export const changeOf = (now: number, before: number): number | undefined =>
  before > 0 ? (now - before) / before : undefined;
