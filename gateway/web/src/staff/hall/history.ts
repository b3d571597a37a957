import { useEffect, useReducer } from 'preact/hooks';

interface State<T> {
  past: T[];
  present: T;
  future: T[];
  /** Whether the current step has changed something. A stroke may begin on a place that it does not change. */
  hasStep?: boolean;
}
type Action<T> = 'undo' | 'redo' | { change: (before: T) => T; joins: boolean };

const MOST_STEPS = 200;

export function reduce<T>({ past, present, future, hasStep }: State<T>, action: Action<T>): State<T> {
  if (action === 'undo') {
    const before = past.at(-1);
    return before === undefined
      ? { past, present, future }
      : { past: past.slice(0, -1), present: before, future: [present, ...future] };
  }
  if (action === 'redo') {
    const [after, ...rest] = future;
    return after === undefined ? { past, present, future } : { past: [...past, present], present: after, future: rest };
  }
  const next = action.change(present);
  const joins = action.joins && !!hasStep;
  if (next === present) return { past, present, future, hasStep: joins };
  return { past: joins ? past : [...past, present].slice(-MOST_STEPS), present: next, future: [], hasStep: true };
}

/** A value with undo and redo, also by Ctrl+Z and Ctrl+Shift+Z or Ctrl+Y. */
export function useHistory<T>(initial: T) {
  const [{ past, present, future }, dispatch] = useReducer<State<T>, Action<T>>(reduce, {
    past: [],
    present: initial,
    future: [],
  });
  useEffect(() => {
    const onKey = (event: KeyboardEvent) => {
      const key = event.key.toLowerCase();
      const isField = (event.target as HTMLElement).matches('input:not([type=radio])');
      if (!(event.ctrlKey || event.metaKey) || isField || (key !== 'z' && key !== 'y')) return;
      event.preventDefault();
      dispatch(key === 'y' || event.shiftKey ? 'redo' : 'undo');
    };
    addEventListener('keydown', onKey);
    return () => removeEventListener('keydown', onKey);
  }, []);
  return {
    present,
    /** `joins` makes it one step with the change before, such as a stroke. */
    change: (change: (before: T) => T, joins = false) => dispatch({ change, joins }),
    undo: past.length ? () => dispatch('undo') : undefined,
    redo: future.length ? () => dispatch('redo') : undefined,
  };
}
