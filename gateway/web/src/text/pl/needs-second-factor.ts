import type { needsSecondFactor as en } from '../en/needs-second-factor.ts';

export const needsSecondFactor: typeof en = {
  reason: 'Twoja firma wymaga drugiego składnika logowania do pracy w jej kinach.',
  setUp: 'Ustaw teraz',
  later: 'Kontynuuj bez niego',
  beforeTurningOff:
    'Twoja firma wymaga drugiego składnika logowania. Do pracy w jej kinach trzeba będzie ustawić nowy.',
};
