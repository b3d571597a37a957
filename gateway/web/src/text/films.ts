import { films as de } from './de/films.ts';
import { films as en } from './en/films.ts';
import { language } from './language.ts';

export const films = { en, de }[language];
