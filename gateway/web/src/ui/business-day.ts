// Dates at a cinema, and their names.

import { language, locale } from '../text/language.ts';
import { format } from './time.ts';

const HOUR_MS = 3_600_000;
/** A show before six in the morning belongs to the evening before, as `business_date` does. */
const DAY_BEGINS_HOUR = 6;

/** The date at an instant in a time zone, as "2026-11-21". */
export const calendarDay = (zone: string, at: number): string =>
  // The Swedish date format is ISO 8601.
  new Intl.DateTimeFormat('sv', { timeZone: zone, dateStyle: 'short' }).format(at);

/** The business day at an instant. */
export function businessDay(zone: string, at: number): string {
  // By the clock on the wall: on days when the clocks change, six o'clock is not six hours after midnight.
  const hour = new Intl.DateTimeFormat('sv', { timeZone: zone, hour: '2-digit' }).format(at);
  return calendarDay(zone, Number(hour) < DAY_BEGINS_HOUR ? at - 12 * HOUR_MS : at);
}

const relative = new Intl.RelativeTimeFormat(language, { numeric: 'auto' });

/** "Today", "Tomorrow" or the weekday, with the date. `day` and `today` are business days. */
export function dayName(day: string, today: string, currency?: string): { name: string; date: string } {
  const at = new Date(`${day}T00:00:00Z`);
  const ahead = Math.round((at.getTime() - Date.parse(`${today}T00:00:00Z`)) / (24 * HOUR_MS));
  const name = ahead === 0 || ahead === 1 ? relative.format(ahead, 'day') : format(at, { weekday: 'long' });
  return {
    name: name[0]!.toLocaleUpperCase(locale) + name.slice(1),
    date: format(at, { day: 'numeric', month: 'short' }, currency),
  };
}
