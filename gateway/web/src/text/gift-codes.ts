import { giftCodes as de } from './de/gift-codes.ts';
import { giftCodes as en } from './en/gift-codes.ts';
import { language } from './language.ts';

export const giftCodes = { en, de }[language];
