import type { address as en } from '../en/address.ts';

export const address: typeof en = {
  goesTo: 'Envoi des billets à\u00a0:',
  sentTo: 'Votre adresse pour cette réservation\u00a0:',
  correct: 'Corriger l’adresse',
  meant: address => `Vouliez-vous dire ${address}\u00a0?`,
  save: 'Envoyer à cette adresse',
  startsAgain:
    'Changer d’adresse crée une nouvelle commande. Nous libérons vos places et tentons aussitôt de les reprendre\u00a0; ressaisissez cartes cadeaux et bons. Vos anciens billets ne s’ouvriront que par les liens de leurs e-mails.',
  holdAgain: 'Reprendre les places',
  askCinema: reference =>
    `Seul le cinéma peut encore changer l’adresse. Indiquez-lui la référence ${reference}. Votre réservation reste valable.`,
  contactTitle: 'Où envoyer les billets\u00a0?',
  emailHint: 'Nous y enverrons les billets.',
  continue: 'Réserver mes places',
  haveAccount: 'Déjà un compte\u00a0?',
};
