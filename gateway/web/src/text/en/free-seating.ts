// Choosing a number of places.

import { plural } from '../language.ts';

export const freeSeating = {
  title: 'Free seating',
  how: 'Choose how many tickets you need. In the hall, sit wherever you like.',
  types: { standard: 'Places', accessible: 'Wheelchair places' },
  left: (count: number) => (count ? `${count} left` : 'sold out'),
  fewer: (what: string) => `One less: ${what}`,
  more: (what: string) => `One more: ${what}`,
  tickets: (count: number) => plural(count, { one: '# ticket', other: '# tickets' }),
  tooFew: 'There are not enough places left. Please choose fewer.',
  change: 'Take these tickets instead',
  youHold: (places: string) => `Held for you: ${places}.`,
  exchange: 'This show has free seating, so there are no seats to choose.',
  statuses: { f: 'Free', h: 'Held', s: 'Sold', b: 'Blocked' },
  nothingChosen: 'Enter how many tickets are wanted.',
  take: 'Take these',
  areBlocked: (places: string) => `Off sale: ${places}.`,
};
