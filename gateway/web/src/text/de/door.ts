import type { door as en } from '../en/door.ts';
import { plural } from '../language.ts';

export const door: typeof en = {
  title: 'Einlass',
  show: 'Vorstellung',
  otherDay: 'Eine Vorstellung an einem anderen Tag',
  noShows: 'Heute gibt es keine Vorstellungen.',
  ofTickets: count => `von ${plural(count, { one: '# Ticket', other: '# Tickets' })} eingelassen`,
  startCamera: 'Kamera starten',
  stopCamera: 'Stopp',
  picture: 'Bild der Kamera',
  noCamera:
    'Die Kamera lässt sich nicht benutzen. Bitte erlauben Sie sie in den Einstellungen des Browsers, oder geben Sie den Code der Buchung ein.',
  noSignatures:
    'Dieser Browser kann QR-Codes ohne Verbindung nicht prüfen. Bitte aktualisieren Sie ihn (Chrome 137 oder neuer), oder bleiben Sie online. Der Code einer Buchung geht auch ohne Verbindung.',
  ready: 'Halten Sie den QR-Code eines Tickets vor die Kamera.',
  admitted: 'Willkommen',
  checkProof: proof => `Prüfen: ${proof}`,
  admittedAt: at => `Eingelassen: ${at}`,
  alone: 'Auf diesem Gerät geprüft, ohne den Server.',
  reasons: {
    'not-a-ticket': 'Kein Ticket',
    'wrong-show': 'Andere Vorstellung',
    'already-admitted': 'Schon eingelassen',
    canceled: 'Storniert',
    refunded: 'Erstattet',
    unknown: 'Nicht prüfbar',
  },
  typed: 'Code der Buchung',
  check: 'Prüfen',
  admit: 'Einlassen',
  admitSeat: seat => `Platz ${seat} einlassen`,
  leave: 'Geht hinaus',
  leaveSeat: seat => `Gast von Platz ${seat} geht hinaus und kommt wieder`,
  outside: 'Draußen',
  undo: 'Rückgängig',
  undoSeat: seat => `Einlass von Platz ${seat} rückgängig machen`,
  undoReason: 'Was ging schief?',
  noBooking: reference => `Für diese Vorstellung gibt es keine Buchung ${reference}.`,
  statuses: { valid: 'Gültig', admitted: 'Eingelassen', canceled: 'Storniert', refunded: 'Erstattet' },
  conflicts: 'Diese Plätze wurden ohne Verbindung eingelassen, obwohl ihre Tickets nicht mehr gültig waren:',
  listOf: at => `Liste der Tickets vom ${at}.`,
  waiting: count =>
    plural(count, { one: '# Einlass wartet auf eine Verbindung.', other: '# Einlässe warten auf eine Verbindung.' }),
};
