// The best free seats. It mirrors `seating/best.rs` in regional/domain, so that a suggestion needs no request and names the
// seats that a reservation with `best` would get. Pure functions.

import type { SeatType } from '../api/types.ts';
import type { Hall, Seat } from './seats.ts';

const IDEAL_DEPTH = 0.65;
const ROW_WEIGHT = 1.5;
const ORPHAN_COST = 1000;
/** Seats that are further apart have an aisle between them. */
const WIDEST_STEP = 1.5;
/** Costs that differ by less are equal, and the first wins. */
const TIE = 1e-5;

type Spot = Pick<Seat, 'x' | 'y'>;
const distance = (a: Spot, b: Spot) => Math.abs(a.x - b.x) + ROW_WEIGHT * Math.abs(a.y - b.y);

/** Side by side if possible, else near each other. Empty if fewer seats of the type are free. */
export function bestSeats(hall: Hall, count: number, type: SeatType, isFree: (seat: Seat) => boolean): Seat[] {
  const ideal = { x: hall.width / 2, y: 0.5 + (hall.height - 1) * IDEAL_DEPTH };
  const open = hall.seats.filter(seat => seat.type === type && isFree(seat));
  let [best, least]: [Seat[], number] = [[], Infinity];
  if (!count || open.length < count) return best;

  for (const row of hall.rows) {
    let run: Seat[] = [];
    row.forEach((seat, at) => {
      if (isFree(seat)) run.push(seat);
      if (isFree(seat) && (row[at + 1]?.x ?? Infinity) - seat.x <= WIDEST_STEP) return;
      for (let left = 0; left + count <= run.length; left++) {
        const seats = run.slice(left, left + count);
        const orphans = +(left === 1) + +(run.length - left - count === 1);
        const cost = seats.reduce((sum, seat) => sum + distance(seat, ideal) / count, ORPHAN_COST * orphans);
        if (cost < least - TIE && seats.every(seat => seat.type === type)) [best, least] = [seats, cost];
      }
      run = [];
    });
  }
  while (best.length < count) {
    const costs = open.map(
      seat => (best.length && Math.min(...best.map(other => distance(seat, other)))) + distance(seat, ideal) / 1000,
    );
    const at = costs.indexOf(Math.min(...costs));
    best.push(open[at]!);
    open.copyWithin(at, -1).pop();
  }
  return best;
}
