import type { owed as en } from '../en/owed.ts';

export const owed: typeof en = {
  title: 'Geschuldetes Geld',
  lead: 'Bargeld, das auf Kunden wartet, und Erstattungen, die der Zahlungsanbieter nicht ausführen konnte. Für einen neuen Versuch mit der Karte öffnen Sie die Buchung.',
  list: 'Zahlungen mit geschuldetem Geld',
  nothing: 'Kunden wird nichts geschuldet.',
  booking: 'Buchung',
  paid: 'Bezahlt',
  why: 'Grund',
  amount: 'Betrag',
  actions: 'Aktionen',
  sum: 'Summe',
  cashWaits: 'Nicht abgeholtes Bargeld',
  soldAfterBackup: 'Nach der wiederhergestellten Sicherung verkauft',
  terminalWaits: 'Noch nicht am Kartenterminal erstattet',
  refundFailed: 'Die Erstattung ist fehlgeschlagen',
  noBooking: 'Keine Buchung',
  onlyProvider: id => `Nur der Zahlungsanbieter kennt die Zahlung ${id}.`,
  elsewhere: cinemas => `Geld wird auch geschuldet in: ${cinemas}.`,
  incomplete: regions => `Nicht erreichbar: ${regions}. Die Liste kann unvollständig sein.`,
  settled: 'Eingetragen. Ein Irrtum lässt sich in der Buchung zurücknehmen.',
};
