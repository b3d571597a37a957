// A wish whose customer has yet to confirm the address. A phone may discard the tab while its owner reads the mail.

import { store, stored } from '../../api/storage.ts';

export interface Wish {
  show: string;
  seats: number;
  wheelchair: boolean;
}

export const unconfirmedWish = () => stored<Wish>('localStorage', 'unconfirmed-wish');
export const setUnconfirmedWish = (wish: Wish | undefined) => store('localStorage', 'unconfirmed-wish', wish);
