// Converts between a cinema's local time and instants. Pure functions.

/** A business day begins at six in the morning, as in ui/time.ts. */
export const DAY_BEGINS = '06:00';

const clocks = new Map<string, Intl.DateTimeFormat>();

/** What clocks in the zone show, as "2026-11-21T20:15:00". */
export function localTime(zone: string, at: number | string): string {
  let clock = clocks.get(zone);
  // The Swedish format is ISO 8601 with a space.
  if (!clock) {
    clock = new Intl.DateTimeFormat('sv', { timeZone: zone, dateStyle: 'short', timeStyle: 'medium' });
    clocks.set(zone, clock);
  }
  return clock.format(new Date(at)).replace(' ', 'T');
}

/** The instant at which clocks in the zone show this time. A time that clocks skip in spring becomes an hour later. */
export function instantAt(zone: string, day: string, time: string): string {
  const wall = Date.parse(`${day}T${time}Z`);
  const offsetAt = (at: number) => Date.parse(`${localTime(zone, at)}Z`) - at;
  return new Date(wall - offsetAt(wall - offsetAt(wall))).toISOString();
}

export const addDays = (day: string, days: number): string =>
  new Date(Date.parse(`${day}T00:00Z`) + days * 86_400_000).toISOString().slice(0, 10);

/** The first instant of a business day, and of the next one. */
export const dayBounds = (zone: string, day: string) => ({
  from: instantAt(zone, day, DAY_BEGINS),
  to: instantAt(zone, addDays(day, 1), DAY_BEGINS),
});

/** Converts the value of a `DateTimeField` into an instant, and back. */
export const fromField = (zone: string, value: string) => instantAt(zone, value.slice(0, 10), value.slice(11, 16));
export const toField = (zone: string, at: string | number) => localTime(zone, at).slice(0, 16);
