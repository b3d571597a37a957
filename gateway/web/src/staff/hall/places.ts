// The layout of a hall with free seating, of which only two numbers count. Pure functions.

import { type HallRow, letters } from './plan.ts';

export interface Places {
  /** Without the wheelchair places. */
  places: number;
  wheelchairs: number;
}

const ROW = 20;

export function rowsFor({ places, wheelchairs }: Places): HallRow[] {
  const total = places + wheelchairs;
  return Array.from({ length: Math.ceil(total / ROW) }, (_, row) => ({
    row: letters(row),
    seats: Array.from({ length: Math.min(ROW, total - row * ROW) }, (_, at) => ({
      number: at + 1,
      type: row * ROW + at < wheelchairs ? ('accessible' as const) : ('standard' as const),
      x: at + 1,
      y: row + 1,
    })),
  }));
}

/** `undefined` for a layout that somebody has drawn, which new numbers would destroy. */
export function placesOf(rows: HallRow[]): Places | undefined {
  const seats = rows.flatMap(row => row.seats);
  const wheelchairs = seats.filter(({ type }) => type === 'accessible').length;
  const counted = { places: seats.length - wheelchairs, wheelchairs };
  const shape = (layout: HallRow[]) =>
    JSON.stringify(layout.map(({ row, seats }) => [row, seats.map(({ number, type, x, y }) => [number, type, x, y])]));
  return shape(rowsFor(counted)) === shape(rows) ? counted : undefined;
}
