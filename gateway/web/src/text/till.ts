import { till as de } from './de/till.ts';
import { till as en } from './en/till.ts';
import { language } from './language.ts';

export const till = { en, de }[language];
