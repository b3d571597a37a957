// The parts of the page that most visitors never see, or not at first. They stay out of the script that everybody loads.

import type { FunctionComponent } from 'preact';

import { useLoad } from '../../ui/hooks.ts';
import { ProblemPage } from '../../ui/problem.tsx';

/** A browser does not repeat an import that has failed, so only a reload helps. The selection survives it. */
function lazy<P extends object>(load: () => Promise<FunctionComponent<P>>): FunctionComponent<P> {
  return function Lazy(props) {
    const { data: Part, problem } = useLoad(load);
    return Part ? (
      <Part {...props} />
    ) : problem ? (
      <ProblemPage problem={problem} retry={() => location.reload()} />
    ) : null;
  };
}

export const ContactDialog = lazy(async () => (await import('./contact-dialog.tsx')).ContactDialog);
export const Places = lazy(async () => (await import('./places.tsx')).Places);
export const StillHeld = lazy(async () => (await import('./still-held.tsx')).StillHeld);
export const ShowFacts = lazy(async () => (await import('../../ui/show-facts.tsx')).ShowFacts);
