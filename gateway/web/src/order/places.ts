// Names seats for people. In a show with free seating they are anonymous places, whose names only programs use.

import type { Reservation } from '../api/types.ts';
import { places as text } from '../text/places.ts';
import { orderedCategory } from './lines.ts';

/** As in common/types/src/places.rs. */
export const isAnonymous = (name: string): boolean => /^#W?\d+$/.test(name);
const isForWheelchair = (name: string) => name.startsWith('#W');

/** "A1", or "Free seating". */
export const seatLabel = (name: string): string =>
  isAnonymous(name) ? (isForWheelchair(name) ? text.wheelchairPlace : text.freeSeating) : name;

/** "Seat A1", or "Free seating". */
export const seatTitle = (name: string): string => (isAnonymous(name) ? seatLabel(name) : text.seat(name));

/** "A1, A2", or "2 places, 1 wheelchair place". */
export function seatList(seats: readonly (string | { seat: string })[], separator = ', '): string {
  const names = seats.map(seat => (typeof seat === 'string' ? seat : seat.seat));
  if (!names.every(isAnonymous)) return names.join(separator);
  const wheelchairs = names.filter(isForWheelchair).length;
  const others = names.length - wheelchairs;
  return [others && text.places(others), wheelchairs && text.wheelchairPlaces(wheelchairs)].filter(Boolean).join(', ');
}

/** Tells the tickets of a reservation apart: by their seats, or else by their categories. */
export function ticketTitle(name: string, { seats, breakdown }: Reservation): string {
  const category = isAnonymous(name) && seats.find(({ seat }) => seat === name)?.category;
  return category ? `${seatLabel(name)}, ${orderedCategory(category, breakdown)}` : seatTitle(name);
}

/** A seat as a request names it. The show chooses a place itself, so that buyers never want the same one. */
export const wantedSeat = ({ name }: { name: string }, category: string) =>
  isAnonymous(name)
    ? { category, ...(isForWheelchair(name) && { type: 'accessible' as const }) }
    : { seat: name, category };
