import type { reasons as en } from '../en/reasons.ts';

export const reasons: typeof en = {
  paid: 'Cette réservation est déjà payée.',
  'not-paid': 'Cette réservation n’est pas encore payée.',
  canceled: 'Cette réservation a été annulée.',
  refunded: 'Cette réservation a été remboursée.',
  'ticket-used': 'Un billet de cette réservation a été utilisé.',
  'no-valid-ticket': 'Ce billet n’est plus valable.',
  disputed: 'Paiement contesté à la banque\u00a0: réservation non modifiable.',
  'changed-too-often': 'Trop de changements de places. Contactez le cinéma.',
  'not-exchangeable': 'Ces billets ne sont pas échangeables.',
  'other-price': 'Pour des places d’un autre prix, échangez vos billets.',
  'show-begins-soon': 'La séance approche. Seul le cinéma peut changer les places.',
  'too-many-gift-cards': 'Trop de cartes cadeaux commandées. Réessayez demain ou à la caisse.',
  'show-canceled': 'Cette séance est annulée.',
  'till-is-selling': 'La caisse vend ces places. Réessayez dans un instant.',
};
