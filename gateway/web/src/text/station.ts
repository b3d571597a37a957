import { station as de } from './de/station.ts';
import { station as en } from './en/station.ts';
import { language } from './language.ts';

export const station = { en, de }[language];
