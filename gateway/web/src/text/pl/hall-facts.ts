import type { hallFacts as en } from '../en/hall-facts.ts';

export const hallFacts: typeof en = {
  step_free: 'Wejście bez schodów',
  hearing_loop: 'Pętla indukcyjna',
  recliners: 'Rozkładane fotele',
  dolby_atmos: 'Dolby Atmos',
};
