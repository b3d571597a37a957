import type { foyer as en } from '../en/foyer.ts';

export const foyer: typeof en = {
  open: 'Otwórz ekran do holu',
  free: seats => `wolne: ${seats}`,
  soldOut: 'Wyprzedane',
  canceled: 'Odwołany',
  begun: 'Trwa',
  instead: time => `zamiast ${time}`,
  none: 'Nie ma więcej seansów.',
  offline: 'Brak połączenia. O miejsca zapytaj w kasie.',
  unknown: 'Nie ma takiego kina.',
};
