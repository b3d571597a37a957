import { planner as de } from './de/planner.ts';
import { planner as en } from './en/planner.ts';
import { language } from './language.ts';

export const planner = { en, de }[language];
