import { returns as de } from './de/returns.ts';
import { returns as en } from './en/returns.ts';
import { language } from './language.ts';

export const returns = { en, de }[language];
