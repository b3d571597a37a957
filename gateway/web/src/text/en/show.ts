// Choosing seats. Used by customers and by staff.

import { instant } from '../../ui/time.ts';
import { plural } from '../language.ts';

const list = (items: string[]) => new Intl.ListFormat('en').format(items);

export const show = {
  map: 'Seats',
  screen: 'SCREEN',
  seat: (row: string, number: string, type: string, state: string, price: string) =>
    [`Row ${row}, seat ${number}`, type, state, price].filter(Boolean).join(', '),
  states: { free: 'free', chosen: 'your choice', taken: 'taken', held: 'held', sold: 'sold', blocked: 'blocked' },
  zoom: 'Zoom',
  zoomIn: 'Zoom in',
  zoomOut: 'Zoom out',
  zoomFit: 'Whole hall',
  keys: 'Keyboard: arrow keys move, Control with an arrow key goes to the next free seat, Space chooses, + and − zoom.',
  who: 'Who is coming?',
  fewer: (what: string) => `One less: ${what}`,
  more: (what: string) => `One more: ${what}`,
  unseated: (count: number) => `Seats still to choose: ${count}`,
  seats: (count: number) => plural(count, { one: '# seat', other: '# seats' }),
  best: 'Find the best seats',
  list: 'Choose from a list',
  row: 'Row',
  order: 'Your seats',
  categoryOf: (seat: string) => `Price for seat ${seat}`,
  remove: (seat: string) => `Remove seat ${seat}`,
  reserve: 'Continue to payment',
  change: 'Take these seats instead',
  canceled: 'This show has been canceled.',
  started: 'Tickets for this show are no longer sold here.',
  onSaleFrom: (at: string) => `Tickets are on sale from ${instant(at)}.`,
  notFree: (seat: string) => `Seat ${seat} is taken.`,
  limit: (most: number) => `You can book ${plural(most, { one: '# seat', other: '# seats' })} at most.`,
  chosen: (seats: string[]) => (seats.length ? `Your seats: ${list(seats)}.` : 'No seat chosen.'),
  youHold: (seats: string[]) => `${list(seats)} ${seats.length > 1 ? 'are' : 'is'} held for you.`,
  notLive: 'The map is being updated…',
};
