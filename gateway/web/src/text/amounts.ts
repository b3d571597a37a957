import { amounts as de } from './de/amounts.ts';
import { amounts as en } from './en/amounts.ts';
import { language } from './language.ts';

export const amounts = { en, de }[language];
