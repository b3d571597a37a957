// Weeks, and times by the cinema's clock. Pure functions.

import { addDays, instantAt, localTime } from '../frame/days.ts';

export const MINUTE_MS = 60_000;
export const DAY_MINUTES = 1440;
export const STEP_MINUTES = 5;
/** A business day begins at six in the morning. */
export const FIRST_MINUTE = 360;

/** A business day, and the minutes since its midnight by the clock on the wall: 01:00 at night is 1500. */
export interface Slot {
  day: string;
  minute: number;
}

/** 1 is Monday. */
export const weekdayOf = (day: string): number => new Date(day).getUTCDay() || 7;
export const weekOf = (day: string, startsOn = 1): string => addDays(day, -((weekdayOf(day) - startsOn + 7) % 7));
export const daysBetween = (from: string, to: string): number =>
  Math.round((Date.parse(to) - Date.parse(from)) / (DAY_MINUTES * MINUTE_MS));
export const daysFrom = (first: string, count = 7): string[] =>
  Array.from({ length: Math.max(0, count) }, (_, days) => addDays(first, days));

/** The days from `first` to `last` that are one of these weekdays. */
export const daysOn = (weekdays: number[], first: string, last: string): string[] =>
  daysFrom(first, daysBetween(first, last) + 1).filter(day => weekdays.includes(weekdayOf(day)));

export const snap = (minutes: number, round = Math.round): number => round(minutes / STEP_MINUTES) * STEP_MINUTES;

export function slotOf(zone: string, at: string | number): Slot {
  const local = localTime(zone, at);
  const [day, minute] = [local.slice(0, 10), Number(local.slice(11, 13)) * 60 + Number(local.slice(14, 16))];
  return minute < FIRST_MINUTE ? { day: addDays(day, -1), minute: minute + DAY_MINUTES } : { day, minute };
}

/** The local time, as "2026-11-21T20:15:00". `minute` may lie outside the day. */
export const wallTime = ({ day, minute }: Slot): string =>
  new Date(Date.parse(day) + minute * MINUTE_MS).toISOString().slice(0, 19);

export function instantOf(zone: string, slot: Slot): string {
  const local = wallTime(slot);
  return instantAt(zone, local.slice(0, 10), local.slice(11));
}

/** Moves an instant by the clock on the wall, so that 20:00 stays 20:00 when the clocks change. */
export function shifted(zone: string, at: string, days: number, minutes = 0): string {
  // An hour that occurs twice would otherwise become the other one.
  if (!days && !minutes) return at;
  const { day, minute } = slotOf(zone, at);
  return instantOf(zone, { day: addDays(day, days), minute: minute + minutes });
}
