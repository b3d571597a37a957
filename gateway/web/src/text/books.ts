import { books as de } from './de/books.ts';
import { books as en } from './en/books.ts';
import { language } from './language.ts';

export const books = { en, de }[language];
