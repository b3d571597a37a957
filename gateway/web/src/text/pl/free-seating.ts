import type { freeSeating as en } from '../en/free-seating.ts';
import { plural } from '../language.ts';

export const freeSeating: typeof en = {
  title: 'Miejsca nienumerowane',
  how: 'Wybierz liczbę biletów. Na sali usiądź, gdzie chcesz.',
  types: { standard: 'Miejsca', accessible: 'Miejsca dla wózków' },
  left: count => (count ? `wolne: ${count}` : 'wyprzedane'),
  fewer: what => `Usuń: ${what}`,
  more: what => `Dodaj: ${what}`,
  tickets: count => plural(count, { one: '# bilet', few: '# bilety', other: '# biletów' }),
  tooFew: 'Nie ma tylu wolnych miejsc. Wybierz mniej.',
  change: 'Zmień na te bilety',
  youHold: places => `Zarezerwowano: ${places}.`,
  exchange: 'Na tym seansie miejsca są nienumerowane.',
  statuses: { f: 'Wolne', h: 'Zarezerwowane', s: 'Sprzedane', b: 'Zablokowane' },
  nothingChosen: 'Podaj liczbę biletów.',
  take: 'Wybierz',
  areBlocked: places => `Poza sprzedażą: ${places}.`,
};
