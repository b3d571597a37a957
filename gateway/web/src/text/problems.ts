import { problems as de } from './de/problems.ts';
import { problems as en } from './en/problems.ts';
import { language } from './language.ts';

export const problems = { en, de }[language];

/** Adds the messages of one subject's error codes, so that pages without that subject need not load them. */
export function addProblems(byCode: Record<string, string>): void {
  Object.assign(problems.byCode, byCode);
}
