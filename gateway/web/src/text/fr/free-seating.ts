import type { freeSeating as en } from '../en/free-seating.ts';
import { plural } from '../language.ts';

export const freeSeating: typeof en = {
  title: 'Placement libre',
  how: 'Choisissez le nombre de billets. En salle, asseyez-vous où vous voulez.',
  types: { standard: 'Places', accessible: 'Places pour fauteuil roulant' },
  left: count => (count ? `encore ${count}` : 'complet'),
  fewer: what => `Retirer\u00a0: ${what}`,
  more: what => `Ajouter\u00a0: ${what}`,
  tickets: count => plural(count, { one: '# billet', other: '# billets' }),
  tooFew: 'Il ne reste pas assez de places. Choisissez-en moins.',
  change: 'Prendre plutôt ces billets',
  youHold: places => `Réservé pour vous\u00a0: ${places}.`,
  exchange: 'Séance en placement libre\u00a0: aucune place à choisir.',
  statuses: { f: 'Libres', h: 'Réservées', s: 'Vendues', b: 'Bloquées' },
  nothingChosen: 'Indiquez le nombre de billets.',
  take: 'Valider',
  areBlocked: places => `Hors vente\u00a0: ${places}.`,
};
