// Tells a barcode reader that types like a keyboard from a person, by its speed. A key counts as a shortcut only once no
// other follows it at that speed, so a scanned code never presses the till's keys.

import { useLayoutEffect, useRef } from 'preact/hooks';

/** Readers pause 1 to 30 ms between characters, and people hardly less than 80. */
const GAP_MS = 60;
/** As long as the reference of a booking. */
const SHORTEST_CODE = 8;
const NAMED_SHORTCUTS = ['ArrowUp', 'ArrowDown', 'Backspace', 'Delete'];

interface Listener {
  onScan: (code: string) => void;
  /** Not called for keys in a field or a dialog. */
  onKey: (key: string) => void;
}

export function useTyping(listener: Listener): void {
  const current = useRef(listener);
  current.current = listener;
  useLayoutEffect(() => {
    let typed = '';
    let lastAt = 0;
    let timer: ReturnType<typeof setTimeout> | undefined;
    /** The keys of `typed` that may still become shortcuts. */
    let waiting: string[] = [];
    let restoreField: (() => void) | undefined;

    const pressWaiting = () => {
      clearTimeout(timer);
      for (const key of waiting.splice(0)) if (typed.length < SHORTEST_CODE) current.current.onKey(key);
    };
    const onKeyDown = (event: KeyboardEvent) => {
      const { key, timeStamp, target } = event;
      if (event.ctrlKey || event.metaKey || event.altKey || !key || key === 'Shift') return;
      if (timeStamp - lastAt > GAP_MS || event.repeat) {
        pressWaiting();
        typed = '';
      }
      lastAt = timeStamp;
      const isFree = !(target as Element).matches('input, select, textarea') && !document.querySelector('dialog[open]');
      if (key.length === 1) {
        if (!typed) restoreField = remember(target);
        // A space in a code would press the focused button.
        if (isFree && (typed || key !== ' ')) event.preventDefault();
        typed += key;
        if (isFree && !event.repeat) waiting.push(key.toLowerCase());
        clearTimeout(timer);
        timer = setTimeout(pressWaiting, GAP_MS * 1.5);
        return;
      }
      if ((key === 'Enter' || key === 'Tab') && typed.length >= SHORTEST_CODE) {
        event.preventDefault();
        event.stopPropagation();
        waiting = [];
        restoreField?.();
        current.current.onScan(typed);
      } else {
        pressWaiting();
        if (isFree && NAMED_SHORTCUTS.includes(key)) {
          event.preventDefault();
          current.current.onKey(key);
        }
      }
      typed = '';
    };
    addEventListener('keydown', onKeyDown, true);
    return () => {
      clearTimeout(timer);
      removeEventListener('keydown', onKeyDown, true);
    };
  }, []);
}

/** Returns a function that takes a scanned code out of the field again. */
function remember(field: EventTarget | null): (() => void) | undefined {
  if (!(field instanceof HTMLInputElement)) return undefined;
  const { value } = field;
  return () => {
    field.value = value;
    field.dispatchEvent(new Event('input', { bubbles: true }));
  };
}
