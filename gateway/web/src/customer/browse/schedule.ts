// Groups shows by day, film and cinema. Pure functions.

import type { Show } from '../../api/types.ts';
import { calendarDay } from '../../ui/business-day.ts';
import { beginsAt, saleEndsAt } from '../../ui/sale.ts';

export interface Day {
  /** A business day: a show at one in the morning belongs to the evening before. */
  day: string;
  /** The date at the cinema. After midnight the last shows of the evening are those of the day before. */
  today: string;
  shows: Show[];
}

/** Scheduled shows that have not begun or are still sold online, by business day, soonest first. */
export function byDay(shows: Show[], now: number): Day[] {
  const open = shows.filter(
    show => show.status === 'scheduled' && (beginsAt(show) > now || saleEndsAt(show, 'online') > now),
  );
  const days = Map.groupBy(open, show => show.business_date);
  // Cinemas in different time zones may be in different days. Only one of these days can be called today.
  const today = [...new Set(open.map(show => show.time_zone))].map(zone => calendarDay(zone, now)).sort()[0]!;
  return [...days].sort(([a], [b]) => (a < b ? -1 : 1)).map(([day, shows]) => ({ day, shows, today }));
}

/** Groups shows by film or cinema. Groups and the shows in them are sorted by start time. */
export function groupShows(shows: Show[], key: 'movie_id' | 'cinema_id'): Show[][] {
  const sorted = [...shows].sort((a, b) => (a.starts_at < b.starts_at ? -1 : a.starts_at > b.starts_at ? 1 : 0));
  return [...Map.groupBy(sorted, show => show[key]).values()];
}

export type Room = 'plenty' | 'few' | 'none';

/** `few` means less than 10 % free seats. */
export function roomOf({ availability: { free, total } }: Show): Room {
  return free === 0 ? 'none' : free < total / 10 ? 'few' : 'plenty';
}

const STRIP_DAYS = 14;
/** A film without a show in so many days is not yet part of the programme. */
const SOON_DAYS = 7;

const daysAfter = (day: string, count: number) =>
  new Date(Date.parse(day) + count * 86_400_000).toISOString().slice(0, 10);

/** Fourteen days from today, and every other day that has shows. */
export function stripOf(days: Day[], today: string): string[] {
  const fortnight = Array.from({ length: STRIP_DAYS }, (_, ahead) => daysAfter(today, ahead));
  return [...new Set([...fortnight, ...days.map(({ day }) => day)])].sort();
}

/** Whether the film of which this is the next show is announced rather than running. */
export const isComingSoon = (next: Show, today: string, released?: string | null): boolean =>
  next.business_date >= daysAfter(today, SOON_DAYS) || (released ?? '') > today;
