import { prices as de } from './de/prices.ts';
import { prices as en } from './en/prices.ts';
import { language } from './language.ts';

export const prices = { en, de }[language];
