import { foyer as de } from './de/foyer.ts';
import { foyer as en } from './en/foyer.ts';
import { language } from './language.ts';

export const foyer = { en, de }[language];
