import type { roles as en } from '../en/roles.ts';

export const roles: typeof en = {
  names: {
    employee: 'Agent de caisse',
    manager: 'Responsable',
    owner: 'Propriétaire',
    partner: 'Revendeur',
    reader: 'Lecture seule',
    newsletter: 'Newsletter',
    customer: 'Client',
    operator: 'Opérateur',
    admin: 'Administrateur',
  },
  at: (role, place) => `${role} (${place})`,
  allCinemas: 'Tous les cinémas',
  oneCinema: 'un cinéma',
  teams: 'Équipes',
  leave: 'Quitter',
  leaveTitle: company => `Quitter ${company}\u00a0?`,
  leaveHint: 'Vous y perdez aussitôt vos rôles. Vous gardez votre compte et vos billets.',
  leaveTeam: 'Quitter l’équipe',
  stay: 'Rester',
  lastOwner: 'L’entreprise n’aurait plus de propriétaire. Nommez-en d’abord un autre.',
};
