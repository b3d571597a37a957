import { booking as de } from './de/booking.ts';
import { booking as en } from './en/booking.ts';
import { language } from './language.ts';
import { addProblems } from './problems.ts';

export const booking = { en, de }[language];
addProblems(booking.byCode);
