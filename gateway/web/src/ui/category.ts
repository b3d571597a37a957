import type { Terms } from '../api/types.ts';
import { ui } from '../text/ui.ts';

export const categoryOf = (code: string | undefined, terms: Terms | null | undefined) =>
  terms?.categories?.find(category => category.code === code);

/** The cinema's label, else the usual name in the visitor's language. */
export const categoryName = (code: string, terms: Terms | null | undefined): string =>
  categoryOf(code, terms)?.label ?? ui.categories[code] ?? code;
