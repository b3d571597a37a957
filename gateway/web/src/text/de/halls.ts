import type { halls as en } from '../en/halls.ts';
import { plural } from '../language.ts';

export const halls: typeof en = {
  title: 'Saal',
  newHall: 'Neuer Saal',
  name: 'Name',
  add: 'Saal anlegen',
  create: 'Saal anlegen',
  none: 'Dieses Kino hat noch keinen Saal.',
  seats: 'Plätze',
  seating: 'Platzwahl',
  numbered: 'Nummerierte Plätze',
  freeSeating: 'Freie Platzwahl',
  freeSeatingHint: 'Kunden wählen die Zahl der Tickets, keine Plätze.',
  places: 'Plätze',
  placesHint: 'Ohne Rollstuhlplätze.',
  wheelchairs: 'Rollstuhlplätze',
  onlyCounts: 'Bei freier Platzwahl zählt nur die Zahl der Sitze und Rollstuhlplätze.',
  cleaning: 'Reinigung',
  minutes: 'Min.',
  forNewShows: 'Für neue Vorstellungen.',
  attributes: 'Ausstattung',
  ownAttributes: 'Weitere Ausstattung',
  ownExample: 'Sofas, Bedienung am Platz',
  saveSettings: 'Einstellungen speichern',
  retire: 'Saal stilllegen',
  retireMeans: 'Er nimmt keine neuen Vorstellungen auf. Geplante finden statt, und Sie können ihn wieder öffnen.',
  retired: 'stillgelegt',
  isRetired: 'Dieser Saal ist stillgelegt und nimmt keine neuen Vorstellungen auf.',
  reopen: 'Saal wieder öffnen',
  reopenMeans: 'In ihm lassen sich wieder Vorstellungen planen.',
  remove: 'Saal löschen',
  removeMeans: 'Der Saal und sein Plan werden endgültig gelöscht.',
  inUse: 'Dieser Saal hat oder hatte Vorstellungen und lässt sich deshalb nicht löschen. Legen Sie ihn still.',
  keepsShows: 'Änderungen gelten für Vorstellungen, die von jetzt an angelegt werden.',
  tool: 'Was auf einen Platz kommt',
  aisle: 'Kein Platz',
  crossAisle: 'Gang zwischen den Reihen',
  undo: 'Rückgängig',
  redo: 'Wiederholen',
  save: seats => `${plural(seats, { one: '# Platz', other: '# Plätze' })} speichern`,
  savedOnlySeats: 'Die Plätze sind gespeichert, die Einstellungen darüber noch nicht.',
  saved: 'Der Saal ist gespeichert.',
  plan: 'Plätze des Saals',
  rows: 'Reihen',
  row: name => `Reihe ${name}`,
  column: number => `Spalte ${number}`,
  seat: (row, number, type) => `Reihe ${row}, Platz ${number}, ${type}`,
  screen: 'LEINWAND',
  preview: 'So sehen es die Kunden',
  addRow: 'Reihe hinzufügen',
  addColumn: 'Spalte hinzufügen',
  renameAll: 'Alle Reihen neu benennen',
  markHint: 'Klicken Sie auf den Buchstaben einer Reihe oder den Punkt über einer Spalte, um mehr zu ändern.',
  rowName: 'Reihe',
  fill: 'Mit der gewählten Art füllen',
  shift: 'Um einen halben Platz verschieben',
  numberFromLeft: 'Von links nummerieren',
  numberFromRight: 'Von rechts nummerieren',
  rowBehind: 'Reihe dahinter',
  aisleBehind: 'Gang dahinter',
  removeRow: 'Reihe entfernen',
  aisleBefore: 'Gang links',
  aisleAfter: 'Gang rechts',
  removeColumn: 'Spalte entfernen',
  keys: 'Tastatur: Pfeiltasten bewegen, die Leertaste setzt die gewählte Art, Umschalt mit Pfeiltaste bewegt und setzt, Strg+Z macht rückgängig.',
  fault: fault => {
    switch (fault.kind) {
      case 'no-seats':
        return 'Ein Saal braucht mindestens einen Platz.';
      case 'row-name':
        return fault.row ? `Es gibt zwei Reihen ${fault.row}.` : 'Eine Reihe hat keinen Namen.';
      case 'same-seat':
        return `Es gibt zwei Plätze ${fault.seat}.`;
      case 'companion':
        return `${fault.seat}: Eine Begleitung braucht einen Rollstuhlplatz direkt neben sich.`;
    }
  },
};
