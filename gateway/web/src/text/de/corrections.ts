import type { corrections as en } from '../en/corrections.ts';

export const corrections: typeof en = {
  save: 'Speichern',

  otherSeat: 'Anderer Platz',
  from: 'Jetziger Platz',
  to: 'Neuer Platz',
  choose: 'Freien Platz wählen',
  noSeats: 'Es ist kein Platz frei.',
  moveMeans:
    'Der Preis bleibt gleich. Das jetzige Ticket gilt nicht mehr: Drucken Sie das neue, oder lassen Sie es den Kunden öffnen.',
  moveReason: 'Grund, ohne Namen',
  broken: 'defekter Sitz',
  blockOld: 'Den jetzigen Platz nicht mehr verkaufen',
  move: 'Platz ändern',
  moved: seat => `Der Kunde hat jetzt Platz ${seat}.`,

  confirmation: 'Bestätigung',
  address: 'E-Mail-Adresse',
  addressHint:
    'Hier können Sie sie berichtigen; der Code in der alten Mail wird dann ungültig. Leer: die Adresse, die der Kunde angegeben hat.',
  withLink: 'Die Mail enthält einen Link zu den Tickets. Bei Kunden mit Passwort gilt die Adresse ihres Kontos.',
  withCode: 'Die Mail enthält die Tickets. Bitte die Adresse prüfen.',
  whenPaid: 'Die Buchung ist nicht bezahlt. Die Mail folgt nach der Zahlung.',
  send: 'Mail senden',
  sent: 'Die Mail ist unterwegs.',
  willFollow: 'Die Adresse ist berichtigt.',
};
