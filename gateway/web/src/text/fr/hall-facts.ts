import type { hallFacts as en } from '../en/hall-facts.ts';

export const hallFacts: typeof en = {
  step_free: 'Accès de plain-pied',
  hearing_loop: 'Boucle magnétique',
  recliners: 'Fauteuils inclinables',
  dolby_atmos: 'Dolby Atmos',
};
