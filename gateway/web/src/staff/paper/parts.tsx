// What the slips have in common.

import type { Money } from '../../api/types.ts';
import { money } from '../../ui/money.ts';
import { clockTime, shortDate } from '../../ui/time.ts';

export const withYear = (local: string) => `${shortDate(local)}, ${clockTime(local)}`;
export const negative = (value: Money | null | undefined) => value && { ...value, amount: 0 - value.amount };

export const Code = ({ svg, small }: { svg: string | null | undefined; small?: boolean }) =>
  svg ? <img class={small ? 'small' : undefined} src={`data:image/svg+xml,${encodeURIComponent(svg)}`} alt="" /> : null;

/** Left out for zero, unless it is a total. */
export const Sum = ({ label, value, total }: { label: string; value: Money | null | undefined; total?: boolean }) =>
  value && (value.amount || total) ? (
    <tr class={total ? 'total' : undefined}>
      <th scope="row">{label}</th>
      <td>{money(value)}</td>
    </tr>
  ) : null;
