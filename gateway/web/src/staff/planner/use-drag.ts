// Dragging on the board: shows, a film from the palette, and a frame that selects. The plan changes only at the release.

import { useRef, useState } from 'preact/hooks';

import { planner as text } from '../../text/planner.ts';
import { toast } from '../../ui/toast.tsx';
import { addShows, type Desk, idsOf, openOnes, proposal, ruleFor } from './desk.ts';
import { copies, moved, type Shift, shiftedFacts } from './edits.ts';
import type { Facts, PlannedFilm } from './facts.ts';
import { between, type Lane, type Scale } from './layout.ts';
import type { Item } from './plan.ts';
import { follow } from './pointer.ts';
import { instantOf, snap } from './week.ts';

export interface Preview {
  /** Where the shows would be after the release. */
  ghosts: Facts[];
  /** The shows that would leave their places. */
  lifted: string[];
}

interface Place extends Lane {
  minute: number;
}

/** The pointer holds a new show this far behind its start, so that it does not hide the time. */
const GRIP_MINUTES = 15;

export type Dragging = ReturnType<typeof useDrag>;

export function useDrag(present: Desk, scale: Scale) {
  // The shows are refreshed during a drag too.
  const latest = useRef(present);
  latest.current = present;
  const [preview, setPreview] = useState<Preview>();
  const [frame, setFrame] = useState<Record<'left' | 'top' | 'width' | 'height', number>>();

  function placeAt({ clientX, clientY }: MouseEvent): Place | undefined {
    const row = document.elementFromPoint(clientX, clientY)?.closest<HTMLElement>('.board .row');
    const hall = latest.current.halls.find(({ id }) => id === row?.dataset.hall);
    const lane = row?.querySelector('.lane');
    // On a phone, a lane is a list.
    if (!row || !hall || !lane || getComputedStyle(lane).position !== 'relative') return undefined;
    const { left, width } = lane.getBoundingClientRect();
    return { hall, day: row.dataset.day!, minute: scale.from + ((clientX - left) / width) * (scale.to - scale.from) };
  }

  function shows(press: PointerEvent, item: Item) {
    const { selected, canEdit } = latest.current;
    const isSelected = selected.includes(item);
    const items = openOnes(latest.current, isSelected ? selected : [item]);
    const from = placeAt(press);
    // A finger scrolls the page, unless it is on a selected show.
    if (!canEdit || !from || !items.includes(item) || (press.pointerType === 'touch' && !isSelected)) return;
    let by: Shift | undefined;
    const isCopy = (event: PointerEvent) => event.altKey || event.ctrlKey;
    follow(press, {
      move(event) {
        const desk = latest.current;
        const to = placeAt(event);
        if (to) {
          const hall = desk.halls.find(({ id }) => id === from.hall.id) ?? from.hall;
          const minutes = snap(item.minute + to.minute - from.minute) - item.minute;
          by = { ...between(desk.halls, { ...from, hall }, to), minutes };
        } else if (!document.elementFromPoint(event.clientX, event.clientY)?.closest('.board')) by = undefined;
        const ghosts = items.flatMap(({ facts }) => (by && shiftedFacts(desk, facts, by)) ?? []);
        setPreview({ ghosts, lifted: isCopy(event) ? [] : idsOf(items) });
      },
      end(event) {
        const desk = latest.current;
        setPreview(undefined);
        if (!event || !by) return;
        if (isCopy(event)) {
          const wanted = items.map(({ facts }): [Facts, Shift] => [facts, by!]);
          return desk.select(addShows(desk, copies(desk, desk.items, wanted)));
        }
        const plan = moved(desk, desk.store.plan, items, by);
        if (!plan) return toast(text.cannotMove);
        desk.store.change(plan);
        desk.select(idsOf(items));
      },
    });
  }

  function film(press: PointerEvent, film: PlannedFilm) {
    let facts: Facts | undefined;
    follow(press, {
      move(event) {
        const desk = latest.current;
        const to = placeAt(event);
        const start = to && instantOf(desk.zone, { ...to, minute: snap(to.minute - GRIP_MINUTES) });
        facts = to && start && !to.hall.retired ? proposal(desk, to.hall, film, start) : undefined;
        setPreview({ ghosts: facts && Date.parse(facts.starts_at) > desk.now ? [facts] : [], lifted: [] });
      },
      end(event) {
        const desk = latest.current;
        setPreview(undefined);
        if (!event || !facts) return;
        if (Date.parse(facts.starts_at) <= desk.now) return toast(text.isOver);
        const isComplete = (facts.runtime_min ?? film.length) && (facts.prices ?? ruleFor(desk, facts));
        if (isComplete) desk.select(addShows(desk, [facts]));
        else desk.open({ dialog: 'new', facts });
      },
    });
  }

  function selection(press: PointerEvent) {
    if (!latest.current.canEdit || press.pointerType === 'touch') return;
    const before = press.shiftKey || press.ctrlKey || press.metaKey ? idsOf(latest.current.selected) : [];
    const origin = { x: press.clientX + scrollX, y: press.clientY + scrollY };
    follow(press, {
      move({ clientX, clientY }) {
        const [x, y] = [origin.x - scrollX, origin.y - scrollY];
        const [left, top] = [Math.min(x, clientX), Math.min(y, clientY)];
        const [right, bottom] = [Math.max(x, clientX), Math.max(y, clientY)];
        const touched = [...document.querySelectorAll<HTMLElement>('.block[data-stop]')].filter(block => {
          const box = block.getBoundingClientRect();
          return box.left < right && left < box.right && box.top < bottom && top < box.bottom;
        });
        setFrame({ left, top, width: right - left, height: bottom - top });
        latest.current.select([...before, ...touched.map(block => block.dataset.stop!)]);
      },
      end: () => setFrame(undefined),
    });
  }

  return { preview, frame, placeAt, shows, film, selection };
}
