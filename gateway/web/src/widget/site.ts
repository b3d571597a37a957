// What the widget takes from the page around it, unless its tag says otherwise.

import type { Language } from '../text/language.ts';
import { WORDS } from './words.ts';

export function languageAt(widget: HTMLElement): Language {
  const tags = [widget.dataset.language, widget.closest<HTMLElement>('[lang]')?.lang, ...navigator.languages];
  const languages = tags.map((tag = '') => tag.toLowerCase().split(/[-_]/)[0]!);
  return (languages.find(language => Object.hasOwn(WORDS, language)) ?? 'en') as Language;
}

/** Dark where the site's text is light. Backgrounds say less, since they are often pictures or transparent. */
export function schemeAt(widget: HTMLElement, probe: HTMLElement): 'light' | 'dark' {
  const { theme } = widget.dataset;
  if (theme === 'light' || theme === 'dark') return theme;
  const { color } = getComputedStyle(widget.parentElement ?? document.body);
  // The browser converts any notation to `oklab(lightness …)`.
  probe.style.outlineColor = `color-mix(in oklab,${color},${color})`;
  return parseFloat(getComputedStyle(probe).outlineColor.slice('oklab('.length)) > 0.62 ? 'dark' : 'light';
}
