import { payAtCounter as de } from './de/pay-at-counter.ts';
import { payAtCounter as en } from './en/pay-at-counter.ts';
import { language } from './language.ts';

export const payAtCounter = { en, de }[language];
