import { paper as de } from './de/paper.ts';
import { paper as en } from './en/paper.ts';
import { language } from './language.ts';

export const paper = { en, de }[language];
