// A hall's seats and their positions relative to each other.

import type { PlacedSeat, SeatType, Show } from '../api/types.ts';

/** Status letters of the compact seat map: free, held, sold, blocked. */
export type Status = 'f' | 'h' | 's' | 'b';

export interface Seat {
  /** Position of the seat's letter in the compact map. */
  index: number;
  name: string;
  row: string;
  /** The name without the row and the hyphen after it. */
  number: string;
  type: SeatType;
  /** The seat's centre, in seats from the left and rows from the screen. */
  x: number;
  y: number;
}

export interface Hall {
  seats: Seat[];
  byName: Map<string, Seat>;
  /** Sorted from front to back, and from left to right. */
  rows: Seat[][];
  width: number;
  height: number;
}

export type Direction = 'left' | 'right' | 'up' | 'down';

export function createHall(placed: PlacedSeat[]): Hall {
  const left = Math.min(...placed.map(seat => seat.x));
  const top = Math.min(...placed.map(seat => seat.y));
  const seats = placed.map(({ seat: name, row, type, x, y }, index): Seat => ({
    index,
    name,
    row,
    type,
    number: name.startsWith(row) ? name.slice(row.length).replace(/^-/, '') : name,
    x: x - left + 0.5,
    y: y - top + 0.5,
  }));
  const byRow = Map.groupBy(seats, seat => seat.row);
  const rows = [...byRow.values()].map(row => row.sort((a, b) => a.x - b.x)).sort((a, b) => a[0]!.y - b[0]!.y);
  return {
    seats,
    rows,
    byName: new Map(seats.map(seat => [seat.name, seat])),
    width: Math.max(...seats.map(seat => seat.x)) + 0.5,
    height: Math.max(...seats.map(seat => seat.y)) + 0.5,
  };
}

/**
 * The next seat in a direction, or undefined at the edge of the hall. Up and down return the nearest seat of the next
 * row.
 */
export function neighbour(hall: Hall, from: Seat, direction: Direction): Seat | undefined {
  const at = hall.rows.findIndex(row => row[0]!.row === from.row);
  const row = hall.rows[at]!;
  if (direction === 'left') return row[row.indexOf(from) - 1];
  if (direction === 'right') return row[row.indexOf(from) + 1];
  const next = hall.rows[at + (direction === 'up' ? -1 : 1)];
  return next && nearest(next, from.x, from.y);
}

/** The next seat in a direction for which `fits` is true. */
export function neighbourWhere(
  hall: Hall,
  from: Seat,
  direction: Direction,
  fits: (seat: Seat) => boolean,
): Seat | undefined {
  let seat = neighbour(hall, from, direction);
  while (seat && !fits(seat)) seat = neighbour(hall, seat, direction);
  return seat;
}

export function nearest(seats: Seat[], x: number, y: number): Seat | undefined {
  let best: Seat | undefined;
  let least = Infinity;
  for (const seat of seats) {
    const distance = (seat.x - x) ** 2 + (seat.y - y) ** 2;
    if (distance < least) [best, least] = [seat, distance];
  }
  return best;
}

/** Differs between two states of a show if they have other seats. */
export const seatsKey = ({ hall_id, layout_version, free_seating }: Show): string =>
  [hall_id, layout_version, free_seating].join();
