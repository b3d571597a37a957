// Shows API errors in the visitor's language.

import type { Problem } from '../api/problem.ts';
import { problems } from '../text/problems.ts';
import { ui } from '../text/ui.ts';
import { Button } from './button.tsx';

type Words = Record<string, string | undefined>;

/** The words for `wrong-state`, whose reason says more than any text for its code. */
export const stateText = ({ code, members }: Problem): string | undefined =>
  code === 'wrong-state' ? (problems.byReason as Words)[String(members.reason)] : undefined;

export function problemText(problem: Problem): string {
  const known =
    stateText(problem)
    ?? (problems.byCode as Words)[problem.code]
    ?? (problems.byReason as Words)[String(problem.members.reason)];
  if (known) return known;
  if (problem.status === 401) return problems.signedOut;
  if (problem.status === 429 || problem.status === 503) return problems.busy;
  if (problem.status >= 500 || problem.status < 0) return problems.ours;
  return problem.detail || problems.ours;
}

/** The error of one field of a form, or undefined. */
export const fieldText = (problem: Problem, name: string): string | undefined =>
  problem.errors.find(error => error.field === name)?.message;

interface Props {
  problem: Problem | undefined;
  retry?: () => void;
}

/** An error beside a form or a button. `Field` shows the errors of single fields. */
export const ProblemNote = ({ problem }: Props) =>
  problem ? (
    <p class="notice bad" role="alert">
      {problem.errors.length ? problems.fields : problemText(problem)}
    </p>
  ) : null;

/** An error in place of a page's content. */
export const ProblemPage = ({ problem, retry }: Props) => (
  <section class="empty" role="alert">
    <h1>{problem?.status === 404 ? problems.notFoundTitle : problems.title}</h1>
    <p>{problem && problemText(problem)}</p>
    <p class="actions">
      {retry && problem?.status !== 404 && problem?.status !== 403 && (
        <Button primary onClick={retry}>
          {ui.retry}
        </Button>
      )}
      <a class="button" href="/">
        {ui.toFilms}
      </a>
    </p>
  </section>
);
