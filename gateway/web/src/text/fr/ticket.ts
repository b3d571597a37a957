import type { ticket as en } from '../en/ticket.ts';

export const ticket: typeof en = {
  hall: 'Salle',
  row: 'Rang',
  seats: 'Places',
  cinema: 'Cinéma',
  food: 'Snacks et boissons',
  groupCode: 'Code QR pour tous',
  showCode: 'Présentez ce code à l’entrée',
  separately: 'Vous arrivez séparément\u00a0? Un code par billet',
  pdf: 'PDF avec reçu',
  apple: 'Ajouter à Cartes d’Apple',
  google: 'Ajouter à Google Wallet',
};
