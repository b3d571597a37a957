// Arranges a week on the board: a lane for each hall and day, with time from left to right. Pure functions.

import { type Facts, type Hall, lengthOf } from './facts.ts';
import type { Shift } from './edits.ts';
import type { Item } from './plan.ts';
import { daysBetween } from './week.ts';

export type Grouping = 'hall' | 'day';

export interface Lane {
  hall: Hall;
  day: string;
}

export const laneKey = (hall: string, day: string): string => `${hall} ${day}`;
export const laneOf = ({ facts, day }: Item): string => laneKey(facts.hall_id, day);

export const groupsOf = (grouping: Grouping, halls: Hall[], days: string[]): Lane[][] =>
  grouping === 'hall'
    ? halls.map(hall => days.map(day => ({ hall, day })))
    : days.map(day => halls.map(hall => ({ hall, day })));

/** The shift from one lane to another. */
export const between = (halls: Hall[], from: Lane, to: Lane): Shift => ({
  days: daysBetween(from.day, to.day),
  halls: halls.indexOf(to.hall) - halls.indexOf(from.hall),
});

/** The minutes at both ends of a lane, as in a `Slot`. */
export interface Scale {
  from: number;
  to: number;
}

/** Without shows the board begins at ten and ends at one in the morning. */
const USUAL: Scale = { from: 10 * 60, to: 25 * 60 };

const widthOf = (facts: Facts) => lengthOf(facts) + facts.cleaning_min;

export const scaleOf = (items: Item[]): Scale => ({
  from: 60 * Math.floor(Math.min(USUAL.from, ...items.map(({ minute }) => minute)) / 60),
  to: 60 * Math.ceil(Math.max(USUAL.to, ...items.map(({ minute, facts }) => minute + widthOf(facts))) / 60),
});

export const hoursOf = ({ from, to }: Scale): number[] =>
  Array.from({ length: (to - from) / 60 }, (_, hour) => from + 60 * hour);

const percent = (part: number, whole: number) => `${((100 * part) / (whole || 1)).toFixed(2)}%`;

/** The position of a minute in a lane. */
export const offsetOf = ({ from, to }: Scale, minute: number): string =>
  percent(Math.min(Math.max(minute, from), to) - from, to - from);

/** The variables by which the style sheet draws a show with its advertising and its cleaning. */
export const placeOf = (scale: Scale, minute: number, facts: Facts) => ({
  '--from': offsetOf(scale, minute),
  '--length': percent(widthOf(facts), scale.to - scale.from),
  '--film': percent(lengthOf(facts), widthOf(facts)),
  '--advertising': percent(facts.advertising_min, lengthOf(facts)),
});
