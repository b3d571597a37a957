import type { Reservation } from '../api/types.ts';
import { ui } from '../text/ui.ts';

export const itemsOf = ({ breakdown }: Reservation) => breakdown?.lines.filter(({ kind }) => kind === 'item') ?? [];

/** The label of a category at the time of the order. The API repeats the code if the cinema has given none. */
export function orderedCategory(code: string, breakdown: Reservation['breakdown']): string {
  const label = breakdown?.lines.find(line => line.kind === 'ticket' && line.code === code)?.label ?? code;
  return label === code ? (ui.categories[code] ?? code) : label;
}
