import { instant } from '../../ui/time.ts';
import type { show as en } from '../en/show.ts';
import { plural } from '../language.ts';

const list = (items: string[]) => new Intl.ListFormat('fr').format(items);

export const show: typeof en = {
  map: 'Places',
  screen: 'ÉCRAN',
  seat: (row, number, type, state, price) =>
    [`Rang ${row}, place ${number}`, type, state, price].filter(Boolean).join(', '),
  states: {
    free: 'libre',
    chosen: 'votre choix',
    taken: 'prise',
    held: 'réservée',
    sold: 'vendue',
    blocked: 'bloquée',
  },
  zoom: 'Zoom',
  zoomIn: 'Agrandir',
  zoomOut: 'Réduire',
  zoomFit: 'Toute la salle',
  keys: 'Flèches\u00a0: se déplacer. Ctrl+flèche\u00a0: place libre suivante. Espace\u00a0: choisir. + et −\u00a0: zoom.',
  who: 'Qui vient\u00a0?',
  fewer: what => `Retirer\u00a0: ${what}`,
  more: what => `Ajouter\u00a0: ${what}`,
  unseated: count => `Places à choisir\u00a0: ${count}`,
  seats: count => plural(count, { one: '# place', other: '# places' }),
  best: 'Meilleures places',
  list: 'Choisir dans une liste',
  row: 'Rang',
  order: 'Vos places',
  categoryOf: seat => `Tarif de la place ${seat}`,
  remove: seat => `Retirer la place ${seat}`,
  reserve: 'Passer au paiement',
  change: 'Prendre ces places',
  canceled: 'Cette séance est annulée.',
  started: 'La vente en ligne est terminée.',
  onSaleFrom: at => `En vente dès le ${instant(at)}.`,
  notFree: seat => `La place ${seat} est prise.`,
  limit: most => `${plural(most, { one: '# place', other: '# places' })} au plus.`,
  chosen: seats => (seats.length ? `Vos places\u00a0: ${list(seats)}.` : 'Aucune place choisie.'),
  youHold: seats => `Réservé pour vous\u00a0: ${list(seats)}.`,
  notLive: 'Mise à jour du plan…',
};
