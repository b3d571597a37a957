import type { roles as en } from '../en/roles.ts';

export const roles: typeof en = {
  names: {
    employee: 'Kasjer',
    manager: 'Kierownik',
    owner: 'Właściciel',
    partner: 'Partner handlowy',
    reader: 'Tylko odczyt',
    newsletter: 'Newsletter',
    customer: 'Klient',
    operator: 'Operator',
    admin: 'Administrator',
  },
  at: (role, place) => `${role} (${place})`,
  allCinemas: 'Wszystkie kina',
  oneCinema: 'jedno kino',
  teams: 'Zespoły',
  leave: 'Opuść',
  leaveTitle: company => `Opuścić firmę ${company}?`,
  leaveHint: 'Od razu stracisz tam swoje role. Konto i bilety zostaną.',
  leaveTeam: 'Opuść zespół',
  stay: 'Zostań',
  lastOwner: 'Firma zostałaby bez właściciela. Najpierw wyznacz innego.',
};
