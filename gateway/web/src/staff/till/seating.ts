// What a touch on the map does to the seats of a basket's tickets. A pure function.

import { type Hall, neighbour, type Seat } from '../../seat-map/seats.ts';

/** Seats that are further apart have an aisle between them. */
const BESIDE = 1.25;

/**
 * A chosen seat is given up. A free one goes to a ticket without a seat; if all `count` tickets have one, the group moves
 * there, as far as there is room beside it.
 */
export function touch(hall: Hall, chosen: Seat[], count: number, seat: Seat, isFree: (seat: Seat) => boolean): Seat[] {
  if (chosen.includes(seat)) return chosen.filter(other => other !== seat);
  if (!isFree(seat)) return chosen;
  if (chosen.length < count) return [...chosen, seat];
  const group = [seat];
  for (const direction of ['right', 'left'] as const) {
    for (let last = seat; group.length < count;) {
      const next = neighbour(hall, last, direction);
      if (!next || !isFree(next) || next.type !== seat.type || Math.abs(next.x - last.x) > BESIDE) break;
      group.push((last = next));
    }
  }
  return group.sort((a, b) => a.x - b.x);
}
