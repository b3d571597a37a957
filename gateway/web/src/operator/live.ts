// Data that are loaded again and again while the page is visible and not paused.

import { useEffect, useState } from 'preact/hooks';

import type { Problem } from '../api/problem.ts';
import { useLoad } from '../ui/hooks.ts';

export interface Live<T> {
  /** The last answer. It remains after a failure. */
  data: T | undefined;
  /** `performance.now()` when `data` were requested. */
  requestedAt: number;
  /** Why the latest request failed. */
  problem: Problem | undefined;
  paused: boolean;
  togglePause: () => void;
  reload: () => Promise<void>;
}

export function useLive<T>(load: () => Promise<T>, everyMs: number, inputs: unknown[] = []): Live<T> {
  const { data, problem, reload } = useLoad(async () => {
    const requestedAt = performance.now();
    return { answer: await load(), requestedAt };
  }, inputs);
  const [paused, setPaused] = useState(false);
  useEffect(() => {
    if (paused) return;
    let busy = false;
    const refresh = async () => {
      if (busy || document.hidden) return;
      busy = true;
      await reload();
      busy = false;
    };
    const timer = setInterval(refresh, everyMs);
    document.addEventListener('visibilitychange', refresh);
    return () => {
      clearInterval(timer);
      document.removeEventListener('visibilitychange', refresh);
    };
  }, [paused, reload]);
  const togglePause = () => {
    if (paused) void reload();
    setPaused(!paused);
  };
  return { data: data?.answer, requestedAt: data?.requestedAt ?? 0, problem, paused, togglePause, reload };
}
