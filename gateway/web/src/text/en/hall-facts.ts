// The known attributes of a hall. Others are shown as they are.

export const hallFacts: Record<string, string> = {
  step_free: 'Step-free access',
  hearing_loop: 'Hearing loop',
  recliners: 'Recliners',
  dolby_atmos: 'Dolby Atmos',
};
