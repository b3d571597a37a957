import { owed as de } from './de/owed.ts';
import { owed as en } from './en/owed.ts';
import { language } from './language.ts';

export const owed = { en, de }[language];
