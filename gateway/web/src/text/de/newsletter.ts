import type { newsletter as en } from '../en/newsletter.ts';

export const newsletter: typeof en = {
  lead: 'Die Kunden, die beim Kauf Ihre Neuigkeiten bestellt haben, als Datei für Ihr Versandprogramm.',
  forManagers: 'Nur wer alle Kinos eines Unternehmens leitet, exportiert dessen Kunden.',
  addresses: 'Adressen',
  confirmed: 'Nur bestätigte Adressen',
  all: 'Alle Adressen',
  confirmedHint: 'Diese Kunden haben einen Link in einer E-Mail an ihre Adresse geöffnet.',
  allHint:
    'Eine Adresse mit „false“ in der Spalte „confirmed“ kann jeder eingegeben haben. Lassen Sie sie vor dem Versand bestätigen.',
  format: 'Datei',
  csv: 'CSV mit Kommas',
  csv_semicolon: 'CSV mit Semikolons',
  fresh:
    'Ersetzen Sie Ihre Liste vor jedem Versand: Wer widerrufen hat, fehlt in der neuen Datei. Jeder Download steht im Protokoll.',
  download: 'Herunterladen',
  saved: count => (count === 1 ? 'Die Datei enthält 1 Adresse.' : `Die Datei enthält ${count} Adressen.`),
  none: 'Es gibt keine solchen Adressen.',
};
