import { places as de } from './de/places.ts';
import { places as en } from './en/places.ts';
import { language } from './language.ts';

export const places = { en, de }[language];
