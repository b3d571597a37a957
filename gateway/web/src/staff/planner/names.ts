// Shows and days in words.

import { planner as text } from '../../text/planner.ts';
import { clockTime, format, longDate } from '../../ui/time.ts';
import type { Facts, Hall } from './facts.ts';
import { type Slot, slotOf, wallTime } from './week.ts';

export const timeName = (slot: Slot): string => clockTime(wallTime(slot));
export const dayName = (day: string): string => longDate(`${day}T00:00:00`);
export const shortDayName = (day: string): string => format(new Date(day), { weekday: 'short', day: 'numeric' });
export const weekdayName = (day: string): string => format(new Date(day), { weekday: 'short' });
export const dateName = (day: string): string => format(new Date(day), { day: 'numeric', month: 'short' });
export const hallName = (halls: Hall[], id: string): string => halls.find(hall => hall.id === id)?.name ?? text.hall;

export function showName(zone: string, halls: Hall[], { film, hall_id, starts_at }: Facts): string {
  const slot = slotOf(zone, starts_at);
  return `${timeName(slot)} ${film.title}, ${hallName(halls, hall_id)}, ${dayName(slot.day)}`;
}
