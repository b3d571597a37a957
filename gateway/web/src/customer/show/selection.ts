// Who is coming, and the seats that are selected for them but not reserved. Pure functions.

import type { Money, SeatType, Show } from '../../api/types.ts';
import { bestSeats } from '../../seat-map/best.ts';
import type { Hall, Seat } from '../../seat-map/seats.ts';
import { categoryOf } from '../../ui/category.ts';

/** The most that one request can reserve. */
const MOST = 100;
/** The seats that are suggested, in this order. */
export const GENERAL_TYPES: SeatType[] = ['standard', 'premium', 'vip'];

export interface Chosen {
  seat: Seat;
  category: string;
}
export interface Selection {
  seats: Chosen[];
  /** The categories of the people who have no seat yet. */
  unseated: string[];
  /** The page has chosen the seats, and chooses again when the hall or the party changes. */
  isSuggested?: boolean;
}

export const categoriesOf = (show: Show): string[] => [...new Set(show.prices.map(price => price.category))];

/** The default category of a newly selected seat. */
export const usualCategory = (show: Show): string => {
  const categories = categoriesOf(show);
  return categories.includes('adult') ? 'adult' : (categories[0] ?? 'adult');
};

export const priceOf = (show: Show, seat: Pick<Seat, 'type'>, category: string): Money | undefined =>
  show.prices.find(price => price.seat_type === seat.type && price.category === category)?.amount;

export const partyOf = ({ seats, unseated }: Selection): string[] => [
  ...seats.map(({ category }) => category),
  ...unseated,
];

/** Whether one more person of the category fits into the order. */
export const hasRoom = (show: Show, party: string[], category: string): boolean =>
  party.length < Math.min(MOST, show.max_seats_per_customer ?? MOST)
  && party.filter(other => other === category).length < (categoryOf(category, show.terms)?.max_per_order ?? MOST);

/** Two people, unless a limit allows only one. */
export function usualParty(show: Show): string[] {
  const usual = usualCategory(show);
  return hasRoom(show, [usual], usual) ? [usual, usual] : [usual];
}

/** The best seats of the first type that has a seat and a price for everybody. */
export function suggest(show: Show, hall: Hall, party: string[], isFree: (seat: Seat) => boolean): Selection {
  for (const type of GENERAL_TYPES) {
    if (!party.every(category => priceOf(show, { type }, category))) continue;
    const seats = bestSeats(hall, party.length, type, isFree).map((seat, at) => ({ seat, category: party[at]! }));
    if (seats.length) return { seats, unseated: [], isSuggested: true };
  }
  return { seats: [], unseated: party, isSuggested: true };
}

/** One person more or less. Somebody without a seat leaves first. */
export function stepped(selection: Selection, category: string, step: 1 | -1): Selection {
  const { seats, unseated } = selection;
  if (step > 0) return { ...selection, unseated: [...unseated, category] };
  const at = partyOf(selection).lastIndexOf(category);
  return {
    ...selection,
    seats: seats.filter((_, i) => i !== at),
    unseated: unseated.filter((_, i) => i !== at - seats.length),
  };
}

/** Gives up seats. Their people still come, and get the next seats that are selected. */
export const without = ({ seats, unseated }: Selection, given: Seat[]): Selection => ({
  seats: seats.filter(({ seat }) => !given.includes(seat)),
  unseated: partyOf({ seats: seats.filter(({ seat }) => given.includes(seat)), unseated }),
});

/** Seats the next person, or one more. The visitor's first own seat replaces the suggestion. */
export function withSeat(show: Show, selection: Selection, seat: Seat): Selection {
  const seats = selection.isSuggested ? [] : selection.seats;
  const [category = usualCategory(show), ...unseated] = partyOf(selection).slice(seats.length);
  return { seats: [...seats, { seat, category }], unseated };
}
