import type { ownData as en } from '../en/own-data.ts';

export const ownData: typeof en = {
  news: 'Actualités par e-mail',
  given: time => `Inscription le ${time}`,
  withdrawn: time => `Désinscription le ${time}`,
  withdraw: 'Se désinscrire',
  title: 'Vos données',
  hint: 'Un fichier (JSON)\u00a0: compte, appareils, consentements, réservations, paiements, cartes cadeaux et listes d’attente. Il contient les codes de vos cartes cadeaux\u00a0: gardez-le en lieu sûr.',
  download: 'Télécharger mes données',
  incomplete: 'Certaines données sont indisponibles\u00a0: rien n’a été téléchargé. Réessayez dans quelques minutes.',
};
