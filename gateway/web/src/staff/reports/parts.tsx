// What the sections of the reports share.

import type { ComponentChildren } from 'preact';
import { useState } from 'preact/hooks';

import { saveFile } from '../../customer/reservation/save-file.ts';
import { reports as text } from '../../text/reports.ts';
import { Button } from '../../ui/button.tsx';
import { csv } from './csv.ts';
import { figure } from './words.ts';

const FIRST_ROWS = 12;

/** A figure that opens what is behind it. */
export const Figure = ({ onOpen, children }: { onOpen: () => void; children: ComponentChildren }) => (
  <button type="button" class="link figure" aria-haspopup="dialog" onClick={onOpen}>
    {children}
  </button>
);

/** A relative change, or with `inPoints` the difference of two shares. */
export function Change({ by, inPoints }: { by: number | undefined; inPoints?: boolean }) {
  if (by === undefined) return <>–</>;
  const options = { signDisplay: 'exceptZero', maximumFractionDigits: inPoints ? 1 : 0 } as const;
  return (
    <span class="change">
      <span aria-hidden="true">{by > 0 ? '▲ ' : by < 0 && '▼ '}</span>
      {inPoints ? text.points(figure(100 * by, options)) : figure(by, { ...options, style: 'percent' })}
    </span>
  );
}

interface SectionProps<T> {
  title: string;
  /** The name of the CSV file, and its rows with their head. */
  file: { name: string; rows: () => (string | number)[][] };
  rows: T[];
  /** The table of the rows that are shown. */
  children: (rows: T[]) => ComponentChildren;
}

/** A long table shows its first rows until the reader asks for all. */
export function Section<T>({ title, file, rows, children }: SectionProps<T>) {
  const [isWhole, setWhole] = useState(false);
  if (!rows.length) return null;
  const download = () => saveFile(new Blob([csv(file.rows())], { type: 'text/csv' }), file.name);
  return (
    <section class="takings">
      <header class="section-head">
        <h2>{title}</h2>
        <Button class="small" onClick={download} aria-label={text.downloadOf(title)}>
          CSV
        </Button>
      </header>
      {children(isWhole ? rows : rows.slice(0, FIRST_ROWS))}
      {rows.length > FIRST_ROWS && (
        <p class="actions">
          <Button class="small" aria-expanded={isWhole} onClick={() => setWhole(!isWhole)}>
            {isWhole ? text.fewerRows : text.allRows(rows.length)}
          </Button>
        </p>
      )}
    </section>
  );
}

/** A bar under the name of a row. */
export const Share = ({ of }: { of: number }) => <span class="share" style={{ width: `${100 * Math.max(0, of)}%` }} />;
