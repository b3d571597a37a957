import type { payAtCounter as en } from '../en/pay-at-counter.ts';

export const payAtCounter: typeof en = {
  choose: 'Réserver et payer à la caisse',
  means: minutes => `Nous gardons vos places jusqu’à ${minutes ? `${minutes} min avant ` : ''}la séance.`,
  confirm:
    'Confirmez d’abord votre adresse\u00a0: ouvrez le lien reçu par e-mail sans fermer cette page. Elle réservera alors vos places.',
  reference: code => `Réservation ${code}`,
  payBy: time => `Payez à la caisse avant le ${time}.`,
  how: 'Indiquez cette référence ou votre nom. Passé ce délai, les places seront remises en vente.',
  orHere: 'Vous pouvez aussi payer ici, sans faire la queue.',
  only: 'Dans ce cinéma, le paiement se fait à la caisse.',
  buyThere: code =>
    `Le délai ne peut pas être prolongé. Payez à la caisse avant sa fin avec la référence ${code}, ou achetez-y vos billets.`,
  problems: {
    'counter-quota-reached': 'Il n’y a plus de places à réserver sans payer. Vous pouvez encore les acheter.',
    'counter-not-offered': 'Ces places ne peuvent plus être réservées sans payer. Vous pouvez encore les acheter.',
    'too-many-unpaid':
      'Trop de réservations ou d’inscriptions en attente dans ce cinéma, de votre part ou depuis votre réseau. L’achat reste possible.',
    'seat-limit': 'Vous pouvez réserver dix places sans payer. Au-delà, payez maintenant ou appelez le cinéma.',
  },
};
