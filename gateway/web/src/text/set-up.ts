import { setUp as de } from './de/set-up.ts';
import { setUp as en } from './en/set-up.ts';
import { language } from './language.ts';

export const setUp = { en, de }[language];
