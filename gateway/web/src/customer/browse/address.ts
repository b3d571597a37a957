// What the visitor has chosen stands in the page's address, so that it can be shared, and Back returns to it.

import { createStore } from '../../api/store.ts';
import { useStore } from '../../ui/hooks.ts';
import type { Filters } from './filters.ts';

export type Choice = Filters & { day?: string; q?: string };

const inAddress = (): Choice => Object.fromEntries(new URLSearchParams(location.search));
const choice = createStore(inAddress());
addEventListener('popstate', () => choice.set(inAddress()));

export const useChoice = () => useStore(choice);

/** This page's address with other parameters. An empty value removes one. */
export function addressWith(change: Record<string, string>): string {
  const pairs = Object.entries({ ...inAddress(), ...change }).filter(([, value]) => value);
  return location.pathname + (pairs.length ? `?${new URLSearchParams(pairs)}` : '');
}

export function choose(change: Choice, how: 'pushState' | 'replaceState' = 'pushState'): void {
  const address = addressWith(change);
  if (address !== location.pathname + location.search) history[how](null, '', address);
  choice.set(inAddress());
}

/** The properties of a link that makes a choice without loading the page again. */
export const linkTo = (change: Choice) => ({
  href: addressWith(change),
  onClick(event: MouseEvent) {
    if (event.ctrlKey || event.metaKey || event.shiftKey) return;
    event.preventDefault();
    choose(change);
  },
});
