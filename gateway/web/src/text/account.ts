import { account as de } from './de/account.ts';
import { account as en } from './en/account.ts';
import { language } from './language.ts';
import { addProblems } from './problems.ts';

export const account = { en, de }[language];
addProblems(account.byCode);
