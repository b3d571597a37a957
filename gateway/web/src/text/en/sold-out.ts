// Seats that others have taken.

import { plural } from '../language.ts';

export const soldOut = {
  none: 'This show is sold out.',
  tooFew: (free: number) => plural(free, { one: 'Only # seat is left.', other: 'Only # seats are left.' }),
  wait: 'Join the waiting list',
  lost: (seat: string) => `Seat ${seat} has just been taken by somebody else.`,
  take: (seat: string) => `Take ${seat} instead`,
};
