// The ticket scanner.

import { plural } from '../language.ts';

export const door = {
  title: 'Door',
  show: 'Show',
  otherDay: 'A show of another day',
  noShows: 'No shows today.',
  ofTickets: (count: number) => `of ${plural(count, { one: '# ticket', other: '# tickets' })} admitted`,
  startCamera: 'Start the camera',
  stopCamera: 'Stop',
  picture: 'Picture of the camera',
  noCamera: 'The camera cannot be used. Please allow it in the browser’s settings, or type the booking’s code.',
  noSignatures:
    'This browser cannot check QR codes without a connection. Please update it (Chrome 137 or newer), or stay online. Booking codes work without a connection.',
  ready: 'Hold a ticket’s QR code in front of the camera.',
  admitted: 'Welcome',
  checkProof: (proof: string) => `Check: ${proof}`,
  admittedAt: (at: string) => `Admitted: ${at}`,
  alone: 'Checked on this device, without the server.',
  reasons: {
    'not-a-ticket': 'Not a ticket',
    'wrong-show': 'Another show',
    'already-admitted': 'Already admitted',
    canceled: 'Canceled',
    refunded: 'Refunded',
    unknown: 'Cannot be checked',
  },
  typed: 'Code of the booking',
  check: 'Check',
  admit: 'Admit',
  admitSeat: (seat: string) => `Admit seat ${seat}`,
  leave: 'Leaves',
  leaveSeat: (seat: string) => `The visitor of seat ${seat} leaves and will return`,
  outside: 'Outside',
  undo: 'Undo',
  undoSeat: (seat: string) => `Undo the scan of seat ${seat}`,
  undoReason: 'What went wrong?',
  noBooking: (reference: string) => `This show has no booking ${reference}.`,
  statuses: { valid: 'Valid', admitted: 'Admitted', canceled: 'Canceled', refunded: 'Refunded' },
  conflicts: 'These seats were admitted without a connection, although their tickets were no longer valid:',
  listOf: (at: string) => `List of tickets from ${at}.`,
  waiting: (count: number) =>
    plural(count, { one: '# admission waits for a connection.', other: '# admissions wait for a connection.' }),
};
