// Stores the selection, so that it survives a reload and signing in.

import { store, stored } from '../../api/storage.ts';
import type { Reservation, Show } from '../../api/types.ts';
import type { Hall } from '../../seat-map/seats.ts';
import { type Selection, usualCategory, usualParty } from './selection.ts';

type Kept = Partial<Omit<Selection, 'seats'>> & { seats: { seat: string; category: string }[] };

export const namedSeats = ({ seats }: Selection): Kept['seats'] =>
  seats.map(({ seat, category }) => ({ seat: seat.name, category }));

export const keepSelection = (showId: string, selection?: Selection): void =>
  store('sessionStorage', `selection.${showId}`, selection && { ...selection, seats: namedSeats(selection) });

/** The seats of the reservation to `change`, else the stored ones, else those in the address (`?seats=F12,F13`). */
export function startingSelection(show: Show, hall: Hall, change?: Reservation): Selection {
  const kept: Kept | undefined = change ?? stored<Kept>('sessionStorage', `selection.${show.id}`);
  const named = new URLSearchParams(location.search).get('seats')?.split(',') ?? [];
  const wanted = kept?.seats ?? named.map(seat => ({ seat, category: usualCategory(show) }));
  const seats = wanted.flatMap(({ seat, category }) => {
    const found = hall.byName.get(seat);
    return found ? [{ seat: found, category }] : [];
  });
  if (kept || seats.length) return { seats, unseated: kept?.unseated ?? [], isSuggested: !!kept?.isSuggested };
  // Whoever comes back from the payment holds seats already.
  return { seats, unseated: usualParty(show), isSuggested: !stored('sessionStorage', `held.${show.id}`) };
}
