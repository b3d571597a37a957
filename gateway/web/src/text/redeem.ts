import { redeem as de } from './de/redeem.ts';
import { redeem as en } from './en/redeem.ts';
import { language } from './language.ts';

export const redeem = { en, de }[language];
