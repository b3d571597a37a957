import type { ownData as en } from '../en/own-data.ts';

export const ownData: typeof en = {
  news: 'Neuigkeiten per E-Mail',
  given: time => `Eingewilligt am ${time}`,
  withdrawn: time => `Widerrufen am ${time}`,
  withdraw: 'Abbestellen',
  title: 'Ihre Daten',
  hint: 'Eine Datei (JSON) mit Konto, Geräten, Einwilligungen, Buchungen, Zahlungen, Geschenkkarten und Wartelisten. Sie enthält die Codes Ihrer Geschenkkarten; bewahren Sie sie sicher auf.',
  download: 'Meine Daten herunterladen',
  incomplete:
    'Ein Teil Ihrer Daten ist nicht erreichbar, daher wurde nichts heruntergeladen. Bitte versuchen Sie es in einigen Minuten erneut.',
};
