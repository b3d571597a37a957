// The board by keyboard. It is one stop of the Tab key; arrow keys lead to its shows and its buttons for adding one.

import { useLayoutEffect, useRef, useState } from 'preact/hooks';

import { planner as text } from '../../text/planner.ts';
import { type Desk, idsOf, openOnes } from './desk.ts';
import { moved, type Shift, shiftedFacts } from './edits.ts';
import { between, type Lane, laneKey, laneOf } from './layout.ts';
import { showName } from './names.ts';
import type { Item } from './plan.ts';
import { removeShows } from './selection-bar.tsx';
import { snap, STEP_MINUTES } from './week.ts';

const ARROWS: Record<string, { across: number; down: number } | undefined> = {
  ArrowLeft: { across: -1, down: 0 },
  ArrowRight: { across: 1, down: 0 },
  ArrowUp: { across: 0, down: -1 },
  ArrowDown: { across: 0, down: 1 },
};

const stopsIn = (element: Element) => [...element.querySelectorAll<HTMLElement>('[data-stop]')];
/** The entries after the one at `index`, in either direction. */
const beyond = <T>(all: T[], index: number, way: number) =>
  way > 0 ? all.slice(index + 1) : all.slice(0, index).reverse();

function neighbour(board: Element, stop: HTMLElement, across: number, down: number): HTMLElement | undefined {
  const row = stop.closest('.row')!;
  if (across) return stopsIn(row)[stopsIn(row).indexOf(stop) + across];
  const rows = [...board.querySelectorAll('.row')];
  const next = beyond(rows, rows.indexOf(row), down)
    .map(stopsIn)
    .find(stops => stops.length);
  const distance = (other: HTMLElement) =>
    Math.abs(other.getBoundingClientRect().left - stop.getBoundingClientRect().left);
  return next?.toSorted((a, b) => distance(a) - distance(b))[0];
}

/** `stops` has the ids of the shows and the keys of the lanes with a button, in the order of the board. */
export function useKeys(desk: Desk, lanes: Lane[], stops: string[]) {
  const board = useRef<HTMLDivElement>(null);
  const [last, setLast] = useState<{ stop: string; lane: string }>();
  const current = [last?.stop, last?.lane, desk.selected[0]?.id].find(stop => stop && stops.includes(stop)) ?? stops[0];
  const wasKey = useRef(false);
  // A show that moves to another lane is a new element, and the buttons for a selection disappear with it.
  useLayoutEffect(() => {
    if (last && document.activeElement === document.body) {
      const stop = stopsIn(board.current!).find(stop => stop.dataset.stop === current);
      stop?.focus({ preventScroll: !wasKey.current });
    }
    wasKey.current = false;
  });

  function move(item: Item, items: Item[], across: number, down: number, isRepeat: boolean) {
    const index = lanes.findIndex(({ hall, day }) => laneKey(hall.id, day) === laneOf(item));
    const minutes = snap(item.minute + across * STEP_MINUTES, across > 0 ? Math.floor : Math.ceil) - item.minute;
    // Lanes that are over are skipped.
    const shifts: Shift[] = across
      ? [{ minutes }]
      : beyond(lanes, index, down).map(lane => between(desk.halls, lanes[index]!, lane));
    const by = shifts.find(by => items.every(({ facts }) => shiftedFacts(desk, facts, by)));
    if (!by) return desk.say(text.cannotMove);
    desk.store.change(moved(desk, desk.store.plan, items, by)!, isRepeat);
    desk.say(text.moved(items.length, showName(desk.zone, desk.halls, shiftedFacts(desk, item.facts, by)!)));
  }

  function onKeyDown(event: KeyboardEvent) {
    const stop = (event.target as HTMLElement).closest<HTMLElement>('[data-stop]');
    if (!stop || event.altKey) return;
    const item = desk.visible.find(({ id }) => id === stop.dataset.stop);
    const items = item && desk.canEdit ? openOnes(desk, desk.selected.includes(item) ? desk.selected : [item]) : [];
    const arrow = ARROWS[event.key];
    if (arrow && event.shiftKey) {
      if (item && items.includes(item)) move(item, items, arrow.across, arrow.down, event.repeat);
    } else if (arrow) neighbour(board.current!, stop, arrow.across, arrow.down)?.focus();
    else if (event.key === 'Enter' && item) desk.open({ dialog: 'show', item });
    else if (event.key === 'Delete' || event.key === 'Backspace') removeShows(desk, items);
    else if (event.key === 'a' && (event.ctrlKey || event.metaKey) && desk.canEdit) desk.select(idsOf(desk.visible));
    else return;
    wasKey.current = true;
    event.preventDefault();
  }

  function onFocusIn({ target }: FocusEvent) {
    const { stop } = (target as HTMLElement).dataset;
    const row = (target as HTMLElement).closest<HTMLElement>('.row')?.dataset;
    if (stop && row) setLast({ stop, lane: laneKey(row.hall!, row.day!) });
  }

  return { current, attributes: { ref: board, onKeyDown, onFocusIn } };
}
