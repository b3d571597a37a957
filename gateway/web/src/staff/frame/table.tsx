// The parts of a page that lists things.

import type { ComponentChildren } from 'preact';

import type { Loaded as Load } from '../../ui/hooks.ts';
import { ProblemPage } from '../../ui/problem.tsx';

interface HeadProps {
  title: string;
  lead?: ComponentChildren;
  /** Buttons. */
  children?: ComponentChildren;
}

export const PageHead = ({ title, lead, children }: HeadProps) => (
  <header class="page-head">
    <div>
      <h1 class="staff-title">{title}</h1>
      {lead && <p>{lead}</p>}
    </div>
    {children && <div class="actions">{children}</div>}
  </header>
);

/** A `hidden` head is only for screen readers. */
type Head = string | { text: string; number?: boolean; hidden?: boolean };

/** It scrolls sideways on a narrow screen, so it takes the focus. */
export const Table = ({ label, heads, children }: { label: string; heads: Head[]; children: ComponentChildren }) => (
  <div class="table" tabIndex={0} role="region" aria-label={label}>
    <table>
      <thead>
        <tr>
          {heads
            .map(head => (typeof head === 'string' ? { text: head } : head))
            .map(({ text, number, hidden }) => (
              <th key={text} scope="col" class={number ? 'number' : undefined}>
                {hidden ? <span class="hidden">{text}</span> : text}
              </th>
            ))}
        </tr>
      </thead>
      <tbody>{children}</tbody>
    </table>
  </div>
);

/** A placeholder while the data loads, the problem if that fails, and then the content. */
export function Loaded<T>({ of, children }: { of: Load<T>; children: (data: T) => ComponentChildren }) {
  if (of.data !== undefined) return <>{children(of.data)}</>;
  return of.problem ? <ProblemPage problem={of.problem} retry={of.reload} /> : <div class="loading" />;
}
