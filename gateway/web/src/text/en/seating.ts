// Moving a show to another hall.

import { plural } from '../language.ts';

const bookings = (count: number) => plural(count, { one: '# booking', other: '# bookings' });

export const seating = {
  title: 'Move to another hall',
  layoutTitle: 'Use the new layout',
  hall: 'Hall',
  hallOption: (name: string, seats: number) => `${name}, ${plural(seats, { one: '# seat', other: '# seats' })}`,
  present: 'present hall',
  freeSeating: 'Free seating',
  unchanged: 'Choose another hall, or another kind of seating.',
  noBookings: 'Nobody has booked yet.',
  fit: (count: number) =>
    `${bookings(count)} will get seats, at the same price. Buyers whose hall or seats change get a mail with their new tickets, and may cancel with a full refund. Old tickets still admit.`,
  split: (count: number) => `${bookings(count)} cannot sit side by side.`,
  downgraded: (count: number) => `${bookings(count)} will have seats of a lower type.`,
  imported: (count: number) => `Sold by another system, and so without a mail: ${bookings(count)}.`,
  liftedBlocks: (count: number) =>
    `${plural(count, { one: '# blocked seat does', other: '# blocked seats do' })} not stay blocked.`,
  proposal: 'Proposed seats',
  booking: 'Booking',
  before: 'Now',
  after: 'After the move',
  remark: 'Remark',
  remarks: {
    split: 'not side by side',
    downgraded: 'lower type',
    unpaid: 'not paid yet',
    imported: 'sold by another system',
    wheelchair: 'needs a wheelchair place',
  },
  unplaced: (count: number) => `${plural(count, { one: '# booking does', other: '# bookings do' })} not fit`,
  seats: 'Seats',
  cancel: 'Cancel these bookings, and refund them in full',
  refundElsewhere: 'Tickets that another system sold must be refunded there.',
  move: 'Move the show',
  apply: 'Apply',
  moved: (hall: string) => `The show is in ${hall} now.`,
  applied: 'The seats of the show are changed.',
  problems: {
    'hall-busy': 'Another show occupies this hall at that time.',
    'bookings-do-not-fit': 'More was booked in the meantime. Please look at the proposal again.',
    'show-changed': 'Somebody else has changed this show. Please look at the proposal again.',
    'payment-under-way': 'A customer who does not fit is paying just now. Try again in a few minutes.',
    'wrong-state': 'This show can no longer move: it has begun, was canceled, or has moved too often.',
  },
  affected: 'Coming shows with an older layout',
  affectedLead: 'These shows keep the layout with which they were planned, until you update them.',
  upToDate: (count: number) =>
    `This layout is used by ${plural(count, { one: '# coming show', other: '# coming shows' })}. After a change, you choose here which of them get the new one.`,
  show: 'Show',
  taken: 'Sold or held',
  actions: 'Actions',
  update: 'Use the new layout…',
  updateAll: 'Update all in which nobody loses a seat',
  updated: (count: number) => `${plural(count, { one: '# show has', other: '# shows have' })} the new layout now.`,
};
