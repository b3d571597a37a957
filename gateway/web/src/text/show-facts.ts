import { showFacts as de } from './de/show-facts.ts';
import { showFacts as en } from './en/show-facts.ts';
import { language } from './language.ts';

export const showFacts = { en, de }[language];
