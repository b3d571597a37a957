import { imports as de } from './de/imports.ts';
import { imports as en } from './en/imports.ts';
import { language } from './language.ts';

export const imports = { en, de }[language];
