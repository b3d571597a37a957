import { hallFacts } from '../text/hall-facts.ts';

export const hallAttributes = (codes: string[]): string =>
  codes.map(code => (Object.hasOwn(hallFacts, code) ? hallFacts[code] : code)).join(', ');
