import { order as de } from './de/order.ts';
import { order as en } from './en/order.ts';
import { language } from './language.ts';

export const order = { en, de }[language];
