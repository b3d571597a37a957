import { freeSeating as de } from './de/free-seating.ts';
import { freeSeating as en } from './en/free-seating.ts';
import { language } from './language.ts';

export const freeSeating = { en, de }[language];
