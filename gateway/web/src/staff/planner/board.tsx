// The week: a lane for each hall and day. On phones the lanes become lists.

import { useRef } from 'preact/hooks';

import { planner as text } from '../../text/planner.ts';
import { Block, Ghost } from './block.tsx';
import { type Desk, idsOf, NO_FILM, proposal } from './desk.ts';
import { nextStart } from './edits.ts';
import { type Facts, freeAt } from './facts.ts';
import { type Grouping, groupsOf, hoursOf, type Lane, laneKey, laneOf, offsetOf, type Scale } from './layout.ts';
import { dayName, shortDayName, timeName } from './names.ts';
import { type Item, takesPlace } from './plan.ts';
import type { Dragging } from './use-drag.ts';
import { useKeys } from './use-keys.ts';
import { instantOf, slotOf, snap } from './week.ts';

export const Hours = ({ scale, day }: { scale: Scale; day: string }) => (
  <div class="hours" aria-hidden="true">
    {hoursOf(scale).map(minute => (
      <span key={minute}>{timeName({ day, minute })}</span>
    ))}
  </div>
);

interface Props {
  desk: Desk;
  grouping: Grouping;
  scale: Scale;
  /** The shows that begin before their hall is free. */
  early: Set<string>;
  drag: Dragging;
}

const collide = (a: Facts, b: Facts) =>
  a.hall_id === b.hall_id && Date.parse(a.starts_at) < freeAt(b) && Date.parse(b.starts_at) < freeAt(a);

export function Board({ desk, grouping, scale, early, drag }: Props) {
  const { zone, canEdit, selected } = desk;
  const groups = groupsOf(grouping, desk.halls, desk.days);
  const byLane = Map.groupBy(desk.visible, laneOf);
  const itemsIn = ({ hall, day }: Lane) => byLane.get(laneKey(hall.id, day)) ?? [];
  const present = slotOf(zone, desk.now);
  const takesShows = ({ hall, day }: Lane) => canEdit && !hall.retired && day >= present.day;
  const stops = groups
    .flat()
    .flatMap(lane => [...idsOf(itemsIn(lane)), ...(takesShows(lane) ? [laneKey(lane.hall.id, lane.day)] : [])]);
  const keys = useKeys(desk, groups.flat(), stops);
  const pointer = useRef('');

  const lifted = drag.preview?.lifted ?? [];
  const staying = desk.items.filter(item => takesPlace(item) && !lifted.includes(item.id));
  const ghosts = Map.groupBy(
    (drag.preview?.ghosts ?? []).map(facts => ({ facts, slot: slotOf(zone, facts.starts_at) })),
    ({ facts, slot }) => laneKey(facts.hall_id, slot.day),
  );

  function onShow(event: MouseEvent, item: Item) {
    if (!canEdit) return desk.open({ dialog: 'show', item });
    // A click by keyboard has no count.
    const toggles = event.shiftKey || event.ctrlKey || event.metaKey || !event.detail || pointer.current === 'touch';
    const others = idsOf(selected.filter(other => other !== item));
    desk.select(!toggles ? [item.id] : selected.includes(item) ? others : [...others, item.id]);
  }

  function onFreeTime(event: MouseEvent, lane: Lane) {
    if ((event.target as Element).closest('button')) return;
    if (selected.length) return desk.select([]);
    const place = drag.placeAt(event);
    const start = place && instantOf(zone, { ...place, minute: snap(place.minute) });
    if (start && takesShows(lane) && Date.parse(start) > desk.now) add(lane, start);
  }

  const add = ({ hall }: Lane, start: string) =>
    desk.open({ dialog: 'new', facts: proposal(desk, hall, NO_FILM, start) });

  function row(lane: Lane) {
    const { hall, day } = lane;
    const [key, name] = [laneKey(hall.id, day), `${hall.name}, ${dayName(day)}`];
    const over = day < present.day ? '100%' : day === present.day ? offsetOf(scale, present.minute) : '0%';
    return (
      <div key={key} class={day === present.day ? 'row today' : 'row'} data-hall={hall.id} data-day={day}>
        <h3>{grouping === 'hall' ? shortDayName(day) : hall.name}</h3>
        <ul
          class="lane"
          style={{ '--over': over }}
          onPointerDown={event => !(event.target as Element).closest('button') && drag.selection(event)}
          onClick={event => onFreeTime(event, lane)}
        >
          {itemsIn(lane).map(item => (
            <Block
              key={item.id}
              item={item}
              scale={scale}
              lane={name}
              isEarly={early.has(item.id)}
              isLifted={lifted.includes(item.id)}
              isOver={Date.parse(item.facts.starts_at) <= desk.now}
              tabIndex={keys.current === item.id ? 0 : -1}
              aria-pressed={canEdit ? selected.includes(item) : undefined}
              aria-describedby={canEdit ? 'keys' : undefined}
              onPointerDown={event => {
                pointer.current = event.pointerType;
                drag.shows(event, item);
              }}
              onClick={event => onShow(event, item)}
              onDblClick={() => desk.open({ dialog: 'show', item })}
            />
          ))}
          {ghosts.get(key)?.map(({ facts, slot }, index) => (
            <Ghost
              key={index}
              slot={slot}
              facts={facts}
              scale={scale}
              isEarly={staying.some(other => collide(facts, other.facts))}
            />
          ))}
        </ul>
        {takesShows(lane) && (
          <button
            type="button"
            class="add"
            data-stop={key}
            tabIndex={keys.current === key ? 0 : -1}
            aria-label={text.addIn(name)}
            onClick={() => add(lane, nextStart(desk, itemsIn(lane), day))}
          >
            +
          </button>
        )}
      </div>
    );
  }

  return (
    <div class={`board by-${grouping}`} style={{ '--hours': hoursOf(scale).length }} {...keys.attributes}>
      {groups.map(lanes => {
        const { hall, day } = lanes[0]!;
        const hallLink = canEdit ? <a href={`/staff/halls/${hall.id}`}>{hall.name}</a> : hall.name;
        return (
          <section key={grouping === 'hall' ? hall.id : day}>
            <header>
              <h2>{grouping === 'hall' ? hallLink : dayName(day)}</h2>
              <p class="soft">
                {grouping === 'hall' && `${text.seats(hall.capacity)} · `}
                {text.shows(lanes.flatMap(itemsIn).filter(takesPlace).length)}
              </p>
            </header>
            {lanes.map(row)}
          </section>
        );
      })}
      {drag.frame && <div class="lasso" style={drag.frame} />}
      <p id="keys" hidden>
        {text.keys}
      </p>
    </div>
  );
}
