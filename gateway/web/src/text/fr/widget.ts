import type { widget as en } from '../en/widget.ts';
import { showFacts } from './show-facts.ts';

export const widget: typeof en = {
  ...showFacts,
  days: 'Jour',
  nothingOnDay: 'Aucune séance ce jour-là.',
  noShows: 'Aucune séance prévue pour l’instant.',
  loading: 'Chargement…',
  failed: 'Le programme n’a pas pu être chargé.',
  retry: 'Réessayer',
  shop: 'Ouvrir la billetterie',
  status: { sold_out: 'complet', not_yet_on_sale: 'bientôt en vente', sale_ended: 'vente en ligne close' },
};
