// The week planner. Changes go into a plan in the browser (plan.ts), and reach the platform together when it is published.

import { useEffect, useMemo, useState } from 'preact/hooks';

import { call } from '../../api/client.ts';
import { store as keep, stored } from '../../api/storage.ts';
import type { Cinema } from '../../api/types.ts';
import { planner as text } from '../../text/planner.ts';
import { businessDay } from '../../ui/business-day.ts';
import { Button } from '../../ui/button.tsx';
import { useLoad, useNow } from '../../ui/hooks.ts';
import { ProblemPage } from '../../ui/problem.tsx';
import { toast } from '../../ui/toast.tsx';
import { mountStaff } from '../frame/staff-page.tsx';
import { isPlanner } from '../frame/workplace.ts';
import { Board, Hours } from './board.tsx';
import { addShows, type Desk, NO_FILM, type Open, openOnes, proposal } from './desk.ts';
import { Dialogs } from './dialogs.tsx';
import { fromLastWeek, nextStart } from './edits.ts';
import type { PlannedFilm } from './facts.ts';
import { Palette } from './films.tsx';
import { type Grouping, laneKey, laneOf, scaleOf } from './layout.ts';
import { Overlaps, OverlapsElsewhere } from './overlaps.tsx';
import { itemsOf, overlapping } from './plan.ts';
import { SelectionBar } from './selection-bar.tsx';
import { GroupingChooser, History, Legend, WeekChooser } from './toolbar.tsx';
import { useDrag } from './use-drag.ts';
import { usePlan } from './use-plan.ts';
import { useProgramme } from './use-programme.ts';
import { daysFrom, weekOf } from './week.ts';

const parameters = new URLSearchParams(location.search);
/** A field passes through years such as 0002 while it is typed. */
const isDay = (day: string | null): day is string => /^2\d{3}-\d\d-\d\d$/.test(day ?? '') && !!Date.parse(day!);

function useDay(today: string): [string, (day: string) => void] {
  const [chosen, setChosen] = useState(parameters.get('day'));
  const choose = (day: string) => {
    if (!isDay(day)) return;
    setChosen(day);
    parameters.set('day', day);
    history.replaceState(null, '', `?day=${day}`);
  };
  return [isDay(chosen) ? chosen : today, choose];
}

function Planner({ cinema }: { cinema: Cinema }) {
  const zone = cinema.time_zone;
  const now = useNow();
  const today = businessDay(zone, now);
  const [day, chooseDay] = useDay(today);
  const week = weekOf(day, cinema.week_starts_on ?? 1);
  const programme = useProgramme(cinema, week);
  const card = useLoad(async () =>
    isPlanner() ? call('get', '/v1/cinemas/{id}/price-card', { path: { id: cinema.id } }) : null,
  );
  const store = usePlan(cinema.id);
  const [selection, select] = useState<string[]>([]);
  const [open, setOpen] = useState<Open>();
  const [message, say] = useState('');
  const [grouping, setGrouping] = useState(stored<Grouping>('localStorage', 'planner') ?? 'hall');
  useEffect(() => keep('localStorage', 'planner', grouping), [grouping]);

  // The board keeps its week until the next one has arrived.
  const { data } = programme;
  const isLoaded = data?.week === week && (card.data !== undefined || !!card.problem);
  const days = daysFrom(data?.week ?? week);
  const items = useMemo(() => itemsOf(zone, data?.shows ?? [], store.plan), [data?.shows, store.plan]);
  const visible = items.filter(item => days.includes(item.day));
  const halls = (data?.halls ?? []).filter(
    hall => !hall.retired || visible.some(({ facts }) => facts.hall_id === hall.id),
  );
  const canEdit = isPlanner() && !store.key;
  const selected = canEdit ? visible.filter(({ id }) => selection.includes(id)) : [];
  const desk: Desk = {
    ...{ cinema, zone, now, halls, days, items, visible, store, canEdit, selected, select, say },
    card: card.data ?? undefined,
    shows: data?.shows ?? [],
    open: setOpen,
  };
  const scale = scaleOf(visible);
  const drag = useDrag(desk, scale);
  const overlaps = overlapping(items);
  // After an interruption, a new show may overlap with itself as it is published.
  const early = new Set(openOnes(desk, store.key ? [] : visible).flatMap(({ id }) => (overlaps.has(id) ? id : [])));

  const hall = halls.find(({ retired }) => !retired);
  const canAdd = canEdit && isLoaded && !!hall;
  const add = (film: PlannedFilm) => {
    const first = day < today ? today : day;
    const start = nextStart(
      desk,
      items.filter(item => laneOf(item) === laneKey(hall!.id, first)),
      first,
    );
    setOpen({ dialog: 'new', facts: proposal(desk, hall!, film, start) });
  };
  const copyWeek = () => toast(text.copied(addShows(desk, fromLastWeek(desk, items, week)).length));
  useEffect(() => {
    if (!canAdd || !parameters.has('add')) return;
    parameters.delete('add');
    history.replaceState(null, '', `?day=${day}`);
    add(NO_FILM);
  }, [canAdd]);

  const changes = Object.keys(store.plan).length;
  return (
    <div
      class={drag.preview || drag.frame ? 'planner dragging' : 'planner'}
      onKeyDown={event => event.key === 'Escape' && !open && select([])}
    >
      <header>
        <h1 class="staff-title">{text.title}</h1>
        <WeekChooser
          day={day}
          week={week}
          today={daysFrom(week).includes(today) ? undefined : today}
          onChoose={chooseDay}
        />
        {isPlanner() && (
          <Button primary disabled={!changes || !isLoaded} onClick={() => setOpen({ dialog: 'publish' })}>
            {store.key && !open ? text.resume : changes ? text.publishChanges(changes) : text.publish}
          </Button>
        )}
      </header>
      <div class="tools">
        {isPlanner() && (
          <>
            <Button class="small" disabled={!canAdd} onClick={() => add(NO_FILM)}>
              {text.add}
            </Button>
            <Button class="small" disabled={!canAdd} onClick={copyWeek}>
              {text.copyWeek}
            </Button>
            <History store={store} />
          </>
        )}
        <GroupingChooser value={grouping} onChange={setGrouping} />
      </div>
      {store.key && !open && (
        <p class="notice" role="alert">
          {text.interrupted} <Button onClick={() => store.setKey(undefined)}>{text.abandon}</Button>
        </p>
      )}
      {isPlanner() && <OverlapsElsewhere desk={desk} onChoose={chooseDay} />}
      {programme.problem && !isLoaded ? (
        <ProblemPage problem={programme.problem} retry={programme.reload} />
      ) : !data ? (
        <div class="loading" />
      ) : !halls.length ? (
        <div class="blank">
          <p>{text.noHalls}</p>
          {canEdit && (
            <a class="button primary" href="/staff/halls/new">
              {text.addHall}
            </a>
          )}
        </div>
      ) : (
        <div class={`sheet by-${grouping}`} aria-busy={!isLoaded} inert={!isLoaded}>
          <div class="strip">
            {canEdit && hall && <Palette desk={desk} onPress={drag.film} onChoose={add} />}
            <Hours scale={scale} day={week} />
          </div>
          <Board desk={desk} grouping={grouping} scale={scale} early={early} drag={drag} />
          <div class="dock">
            {canEdit && early.size > 0 && <Overlaps desk={desk} early={early} />}
            {selected.length > 0 && <SelectionBar desk={desk} />}
          </div>
          <Legend canEdit={canEdit} />
        </div>
      )}
      <p class="hidden" role="status">
        {message}
      </p>
      {open && <Dialogs key={open.dialog} desk={desk} programme={programme} open={open} />}
    </div>
  );
}

mountStaff(text.title, Planner);
