// The names of roles, and an account's own teams.

export const roles = {
  names: {
    employee: 'Cashier',
    manager: 'Manager',
    owner: 'Owner',
    partner: 'Sales partner',
    reader: 'Read only',
    newsletter: 'Newsletter',
    customer: 'Customer',
    operator: 'Operator',
    admin: 'Admin',
  },
  at: (role: string, place: string) => `${role} (${place})`,
  allCinemas: 'All cinemas',
  oneCinema: 'one cinema',
  teams: 'Teams',
  leave: 'Leave',
  leaveTitle: (company: string) => `Leave ${company}?`,
  leaveHint: 'You lose your roles there at once. Your account and your tickets stay.',
  leaveTeam: 'Leave the team',
  stay: 'Stay',
  lastOwner: 'The company would have no owner left. Make somebody else an owner first.',
};
