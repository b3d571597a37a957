// The parts of the page that most visitors never see, or not at first. They stay out of the script that everybody loads.

import { lazy } from '../../ui/lazy.tsx';

export const ContactDialog = lazy(async () => (await import('./contact-dialog.tsx')).ContactDialog);
export const Places = lazy(async () => (await import('./places.tsx')).Places);
export const StillHeld = lazy(async () => (await import('./still-held.tsx')).StillHeld);
export const ShowFacts = lazy(async () => (await import('../../ui/show-facts.tsx')).ShowFacts);
export const SeatList = lazy(async () => (await import('./seat-list.tsx')).SeatList);
export const SoldOut = lazy(async () => (await import('./sold-out.tsx')).SoldOut);
export const LostSeats = lazy(async () => (await import('./lost-seats.tsx')).LostSeats);
