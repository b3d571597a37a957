import { legal as de } from './de/legal.ts';
import { legal as en } from './en/legal.ts';
import { language } from './language.ts';

export const legal = { en, de }[language];
