import type { hallFacts as en } from '../en/hall-facts.ts';

export const hallFacts: typeof en = {
  step_free: '段差なし',
  hearing_loop: 'ヒアリングループ',
  recliners: 'リクライニング',
  dolby_atmos: 'Dolby Atmos',
};
