import type { FunctionComponent } from 'preact';

import { useLoad } from './hooks.ts';
import { ProblemPage } from './problem.tsx';

/** A part that is loaded when it is first rendered. A browser does not repeat an import that has failed, so only a reload helps. */
export function lazy<P extends object>(load: () => Promise<FunctionComponent<P>>): FunctionComponent<P> {
  return function Lazy(props) {
    const { data: Part, problem } = useLoad(load);
    return Part ? (
      <Part {...props} />
    ) : problem ? (
      <ProblemPage problem={problem} retry={() => location.reload()} />
    ) : null;
  };
}
