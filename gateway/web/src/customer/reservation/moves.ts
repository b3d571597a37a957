import type { SeatType, Show } from '../../api/types.ts';

interface Place {
  seat: string;
  type: SeatType;
}

/**
 * Assigns a new seat to each booked seat that is no longer chosen. Undefined if one of them gets none that has the same
 * price in its category.
 */
export function planMoves(prices: Show['prices'], booked: (Place & { category: string })[], chosen: Place[]) {
  const without = <T extends Place>(all: T[], others: Place[]) =>
    all.filter(({ seat }) => !others.some(other => other.seat === seat));
  const [old, wanted] = [without(booked, chosen), without(chosen, booked)];
  const price = (type: SeatType, category: string) =>
    prices.find(price => price.seat_type === type && price.category === category)?.amount.amount;
  const fitting = ({ type, category }: (typeof old)[number]) =>
    wanted.filter(to => price(type, category) !== undefined && price(to.type, category) === price(type, category));

  const moves: { from: string; to: string }[] = [];
  // Tickets with few options come first, so that others do not take their only seat.
  for (const from of old.sort((a, b) => fitting(a).length - fitting(b).length)) {
    const [to] = fitting(from);
    if (!to) return undefined;
    wanted.splice(wanted.indexOf(to), 1);
    moves.push({ from: from.seat, to: to.seat });
  }
  return moves;
}
