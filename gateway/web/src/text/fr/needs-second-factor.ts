import type { needsSecondFactor as en } from '../en/needs-second-factor.ts';

export const needsSecondFactor: typeof en = {
  reason: 'Votre entreprise exige un second facteur pour travailler dans ses cinémas.',
  setUp: 'Le configurer',
  later: 'Continuer sans',
  beforeTurningOff:
    'Votre entreprise exige un second facteur. Il en faudra un nouveau pour travailler dans ses cinémas.',
};
