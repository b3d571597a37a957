import type { timetable as en } from '../en/timetable.ts';
import { plural } from '../language.ts';

export const timetable: typeof en = {
  title: 'Spielplan',
  add: 'Vorstellung anlegen',
  addIn: hall => `Vorstellung in ${hall} anlegen`,
  addHall: 'Saal hinzufügen',
  seats: count => plural(count, { one: '# Platz', other: '# Plätze' }),
  sold: (sold, total) => `${sold} von ${total} verkauft`,
  canceled: 'fällt aus',
  film: 'Film',
  otherFilm: 'Anderer Film',
  noFilm: 'Es gibt keinen Film mit diesem Namen.',
  poster: 'Plakat des Films',
  posterHint: 'Es gilt für alle Kinos dieser Region. Das Bild wird auf das Format 2:3 zugeschnitten.',
  uploadPoster: 'Bild hochladen',
  removePoster: 'Entfernen',
  notAnImage: 'Diese Datei ist kein JPEG-, PNG- oder WebP-Bild.',
  hall: 'Saal',
  begins: 'Beginn',
  ends: at => `Ende um ${at}, ohne Werbung.`,
  days: 'An wie vielen Tagen hintereinander',
  prices: 'Preise',
  badPrice: (type, category) => `Der Preis für ${type}, ${category} ist kein Betrag.`,
  rules: 'Regeln für den Verkauf',
  onSaleFrom: 'Verkauf ab',
  onSaleHint: 'Leer: sofort.',
  limit: 'Höchstens so viele Plätze für jeden Kunden',
  limitHint: 'Leer: unbegrenzt.',
  gaps: 'Kunden dürfen keinen einzelnen Platz zwischen belegten frei lassen',
  create: 'Anlegen',
  created: count => plural(count, { one: 'Die Vorstellung ist angelegt.', other: '# Vorstellungen sind angelegt.' }),
  change: 'Zeit ändern',
  holdersAreNotified: tickets =>
    plural(tickets, { one: '# Ticket ist verkauft.', other: '# Tickets sind verkauft.' })
    + ' Alle, die eines haben, bekommen eine Nachricht.',
  save: 'Speichern',
  cancel: 'Vorstellung absagen',
  cancelMeans: tickets =>
    tickets
      ? plural(tickets, { one: '# Ticket wird', other: '# Tickets werden' })
        + ' vollständig erstattet, und alle bekommen eine Nachricht. Das lässt sich nicht rückgängig machen.'
      : 'Es sind keine Tickets verkauft. Das lässt sich nicht rückgängig machen.',
  reason: 'Grund, für die Kunden',
  cancelNow: 'Jetzt absagen',
};
