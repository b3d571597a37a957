import { delay as de } from './de/delay.ts';
import { delay as en } from './en/delay.ts';
import { language } from './language.ts';

export const delay = { en, de }[language];
