import type { Problem } from '../../api/problem.ts';
import { staff as text } from '../../text/staff.ts';
import '../../text/reasons.ts';
import '../../text/staff-reasons.ts';
import { problemText, stateText } from '../../ui/problem.tsx';

export const staffProblem = (problem: Problem): string =>
  stateText(problem) ?? (text.problems as Record<string, string | undefined>)[problem.code] ?? problemText(problem);

/** An error in the words of staff. Errors of single fields are listed, because not every field can show its own. */
export function Note({ problem }: { problem: Problem | undefined }) {
  if (!problem) return null;
  return (
    <div class="notice bad" role="alert">
      {problem.errors.length ? (
        <ul>
          {problem.errors.map(({ field, message }) => (
            <li key={field + message}>{message}</li>
          ))}
        </ul>
      ) : (
        <p>{staffProblem(problem)}</p>
      )}
    </div>
  );
}
