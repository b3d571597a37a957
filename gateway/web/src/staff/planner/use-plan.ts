// Keeps the plan in the browser, for each person and cinema. It survives a reload, and all tabs have the same one.

import { useEffect, useRef, useState } from 'preact/hooks';

import { visitor } from '../../api/session.ts';
import { store, stored } from '../../api/storage.ts';
import { reduce } from '../hall/history.ts';
import type { Plan } from './plan.ts';

interface Saved {
  plan: Plan;
  /** The idempotency key of a publication whose outcome is not known. The plan must stay as it is until then. */
  key?: string | undefined;
}

export interface PlanStore extends Saved {
  /** `joins` makes it one step with the change before. */
  change: (plan: Plan, joins?: boolean) => void;
  /** Begins again without a history: publishing cannot be undone. */
  reset: (plan: Plan) => void;
  setKey: (key: string | undefined) => void;
  undo: (() => void) | undefined;
  redo: (() => void) | undefined;
}

const begin = ({ plan, key }: Saved) => ({ history: { past: [] as Plan[], present: plan, future: [] as Plan[] }, key });

export function usePlan(cinema: string): PlanStore {
  const name = `plan.${visitor.value?.id}.${cinema}`;
  const load = () => begin(stored<Saved>('localStorage', name) ?? { plan: {} });
  const [state, setState] = useState(load);
  // A publication calls back after several renderings.
  const latest = useRef(state);
  const show = (next: typeof state) => setState((latest.current = next));
  const save = (next: typeof state) => {
    const saved: Saved = { plan: next.history.present, key: next.key };
    store('localStorage', name, Object.keys(saved.plan).length ? saved : undefined);
    show(next);
  };
  const step = (action: Parameters<typeof reduce<Plan>>[1]) => {
    const { history, key } = latest.current;
    if (!key) save({ history: reduce(history, action), key });
  };

  useEffect(() => {
    const onStorage = ({ key }: StorageEvent) => key?.endsWith(name) && show(load());
    const onKey = (event: KeyboardEvent) => {
      const key = event.key.toLowerCase();
      if (!(event.ctrlKey || event.metaKey) || (key !== 'z' && key !== 'y')) return;
      if ((event.target as HTMLElement).matches('input, textarea') || document.querySelector('dialog[open]')) return;
      event.preventDefault();
      step(key === 'y' || event.shiftKey ? 'redo' : 'undo');
    };
    addEventListener('storage', onStorage);
    addEventListener('keydown', onKey);
    return () => {
      removeEventListener('storage', onStorage);
      removeEventListener('keydown', onKey);
    };
  }, [name]);

  const { history, key } = state;
  return {
    plan: history.present,
    key,
    change: (plan, joins = false) => step({ change: () => plan, joins }),
    reset: plan => save(begin({ plan })),
    setKey: key => save({ ...latest.current, key }),
    undo: history.past.length && !key ? () => step('undo') : undefined,
    redo: history.future.length && !key ? () => step('redo') : undefined,
  };
}
