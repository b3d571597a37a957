import { seating as de } from './de/seating.ts';
import { seating as en } from './en/seating.ts';
import { language } from './language.ts';

export const seating = { en, de }[language];
