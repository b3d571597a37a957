import { policy as de } from './de/policy.ts';
import { policy as en } from './en/policy.ts';
import { language } from './language.ts';

export const policy = { en, de }[language];
