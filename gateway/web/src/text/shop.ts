import { shop as de } from './de/shop.ts';
import { shop as en } from './en/shop.ts';
import { language } from './language.ts';

export const shop = { en, de }[language];
