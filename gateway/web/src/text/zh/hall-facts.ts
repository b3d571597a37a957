import type { hallFacts as en } from '../en/hall-facts.ts';

export const hallFacts: typeof en = {
  step_free: '无障碍通道',
  hearing_loop: '助听环路',
  recliners: '可躺座椅',
  dolby_atmos: '杜比全景声',
};
