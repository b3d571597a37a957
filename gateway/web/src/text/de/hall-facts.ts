import type { hallFacts as en } from '../en/hall-facts.ts';

export const hallFacts: typeof en = {
  step_free: 'Stufenloser Zugang',
  hearing_loop: 'Induktionsschleife',
  recliners: 'Liegesessel',
  dolby_atmos: 'Dolby Atmos',
};
