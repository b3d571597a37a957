import type { foyer as en } from '../en/foyer.ts';
import { plural } from '../language.ts';

export const foyer: typeof en = {
  open: 'Ouvrir l’écran du hall',
  free: seats => plural(seats, { one: '# libre', other: '# libres' }),
  soldOut: 'Complet',
  canceled: 'Annulée',
  begun: 'En cours',
  instead: time => `au lieu de ${time}`,
  none: 'Plus aucune séance prévue.',
  offline: 'Hors ligne. Renseignez-vous à la caisse.',
  unknown: 'Ce cinéma n’existe pas.',
};
