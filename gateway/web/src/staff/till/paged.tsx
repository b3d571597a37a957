// A grid that turns pages instead of scrolling, so that every tile keeps its place. The styles decide how many cells fit.

import type { ComponentChildren } from 'preact';
import { useLayoutEffect, useRef, useState } from 'preact/hooks';

import { till as text } from '../../text/till.ts';

interface Props {
  class: string;
  label: string;
  cells: ComponentChildren[];
  /** The page of this cell is shown when it changes. */
  current?: number;
}

export function Paged({ label, cells, current = 0, ...rest }: Props) {
  const grid = useRef<HTMLDivElement>(null);
  const [room, setRoom] = useState(0);
  const [wanted, setPage] = useState(0);
  useLayoutEffect(() => {
    const element = grid.current!;
    const measure = () => {
      // Hidden while the page prints.
      if (!element.clientHeight) return;
      const { gridTemplateColumns: columns, gridTemplateRows: rows } = getComputedStyle(element);
      // Cells that no longer fit lie in rows without a height.
      const count = (tracks: string) => tracks.split(' ').filter(size => parseFloat(size) > 0).length;
      setRoom(count(columns) * count(rows));
    };
    measure();
    const observer = new ResizeObserver(measure);
    observer.observe(element);
    return () => observer.disconnect();
  }, []);
  // The buttons that turn the page take the last cell.
  const size = Math.max(1, cells.length > room ? room - 1 : room);
  const pages = Math.max(1, Math.ceil(cells.length / size));
  useLayoutEffect(() => setPage(Math.floor(Math.max(0, current) / size)), [current, size]);
  const page = Math.min(wanted, pages - 1);
  return (
    <div ref={grid} class={`paged ${rest.class}`} role="group" aria-label={label}>
      {cells.slice(page * size, (page + 1) * size)}
      {pages > 1 && (
        <div class="pager">
          <button type="button" aria-label={text.pageBefore} onClick={() => setPage((page + pages - 1) % pages)}>
            ‹
          </button>
          {page + 1}/{pages}
          <button type="button" aria-label={text.pageAfter} onClick={() => setPage((page + 1) % pages)}>
            ›
          </button>
        </div>
      )}
    </div>
  );
}
