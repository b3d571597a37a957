import { team as de } from './de/team.ts';
import { team as en } from './en/team.ts';
import { language } from './language.ts';

export const team = { en, de }[language];
