import type { roles as en } from '../en/roles.ts';

export const roles: typeof en = {
  names: {
    employee: 'Kasse',
    manager: 'Leitung',
    owner: 'Inhaber',
    partner: 'Vertriebspartner',
    reader: 'Nur lesen',
    newsletter: 'Newsletter',
    customer: 'Kunde',
    operator: 'Betrieb',
    admin: 'Admin',
  },
  at: (role, place) => `${role} (${place})`,
  allCinemas: 'Alle Kinos',
  oneCinema: 'ein Kino',
  teams: 'Teams',
  leave: 'Verlassen',
  leaveTitle: company => `${company} verlassen?`,
  leaveHint: 'Sie verlieren Ihre Rollen dort sofort. Ihr Konto und Ihre Tickets bleiben.',
  leaveTeam: 'Team verlassen',
  stay: 'Bleiben',
  lastOwner: 'Das Unternehmen hätte keinen Inhaber mehr. Machen Sie zuerst jemand anderen zum Inhaber.',
};
