import { exchange as de } from './de/exchange.ts';
import { exchange as en } from './en/exchange.ts';
import { language } from './language.ts';

export const exchange = { en, de }[language];
