import { hallFacts as de } from './de/hall-facts.ts';
import { hallFacts as en } from './en/hall-facts.ts';
import { language } from './language.ts';

export const hallFacts = { en, de }[language];
