import type { demand as en } from '../en/demand.ts';

export const demand: typeof en = {
  lists: 'Wartelisten',
  list: 'Warteliste',
  start: 'Beginn',
  film: 'Film',
  hall: 'Saal',
  parties: 'Einträge',
  seats: 'Gewünschte Plätze',
  truncated: 'Spätere Vorstellungen sind nicht aufgeführt.',
  waiting: (parties, seats) =>
    parties
      ? `${parties} ${parties === 1 ? 'Eintrag' : 'Einträge'} für ${seats} ${seats === 1 ? 'Platz' : 'Plätze'}.`
      : 'Niemand wartet.',
  offers: (open, bought, missed) => `Angebote: ${open} offen, ${bought} gekauft, ${missed} nicht angenommen.`,
  paused: 'Angehalten: Frei werdende Plätze können alle kaufen.',
  pause: 'Anhalten',
  resume: 'Fortsetzen',
};
