import { problems } from './en/problems.ts';

export { problems };

/** Adds the messages of one subject's error codes, so that pages without that subject need not load them. */
export function addProblems(byCode: Record<string, string>): void {
  Object.assign(problems.byCode, byCode);
}
