import type { ui as en } from '../en/ui.ts';

export const ui: typeof en = {
  films: 'Films',
  tickets: 'Mes billets',
  account: 'Compte',
  operator: 'Régions',
  staff: 'Équipe',
  signIn: 'Connexion',
  signInFirst: 'Connectez-vous pour voir cette page.',
  claim: 'Vos places pour chaque film, réservées le temps de payer.',
  waiting: 'Indisponible pour l’instant. Nous réessayons, inutile de recharger la page.',
  close: 'Fermer',
  retry: 'Réessayer',
  toFilms: 'Voir les films',
  name: 'Nom',
  email: 'Adresse e-mail',
  password: 'Mot de passe',
  seatTypes: {
    standard: 'Standard',
    premium: 'Premium',
    vip: 'VIP',
    accessible: 'Fauteuil roulant',
    companion: 'Accompagnateur',
  },
  categories: { adult: 'Adulte', child: 'Enfant', senior: 'Senior', student: 'Étudiant' },
};
