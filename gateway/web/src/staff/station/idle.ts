// Locks an enrolled till at which nobody works. The time of the last input is stored like the session, so neither a reload nor a
// visit to another page gains time.

import { useLayoutEffect } from 'preact/hooks';

import { store, stored } from '../../api/storage.ts';

const CHECK_MS = 1000;
const INPUTS = ['pointerdown', 'keydown'];

export const noteInput = () => store('sessionStorage', 'input-at', Date.now());

/** Until `minutes` are loaded, the last known ones apply. With 0, or without `lock`, it does nothing. */
export function useIdleLock(minutes: number | undefined, lock: (() => void) | undefined): void {
  useLayoutEffect(() => {
    if (!lock) return undefined;
    if (minutes !== undefined) store('localStorage', 'lock-after-min', minutes);
    const limitMs = (minutes ?? stored<number>('localStorage', 'lock-after-min') ?? 0) * 60_000;
    const inputAt = () => stored<number>('sessionStorage', 'input-at');
    if (!inputAt()) noteInput();
    const isIdle = () => limitMs > 0 && Math.abs(Date.now() - (inputAt() ?? Date.now())) >= limitMs;
    // No timer runs while a tablet sleeps, so the touch that wakes it may come first.
    const onInput = () => (isIdle() ? lock() : noteInput());
    const timer = setInterval(() => isIdle() && lock(), CHECK_MS);
    for (const input of INPUTS) addEventListener(input, onInput, true);
    return () => {
      clearInterval(timer);
      for (const input of INPUTS) removeEventListener(input, onInput, true);
    };
  }, [minutes, lock]);
}
