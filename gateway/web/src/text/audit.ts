import { audit as de } from './de/audit.ts';
import { audit as en } from './en/audit.ts';
import { language } from './language.ts';

export const audit = { en, de }[language];
