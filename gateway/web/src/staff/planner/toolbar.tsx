// The controls above the board, and the legend below it.

import { planner as text } from '../../text/planner.ts';
import { Button } from '../../ui/button.tsx';
import { addDays } from '../frame/days.ts';
import type { Grouping } from './layout.ts';
import { dateName } from './names.ts';
import type { PlanStore } from './use-plan.ts';

interface WeekProps {
  day: string;
  week: string;
  /** Undefined in the present week. */
  today: string | undefined;
  onChoose: (day: string) => void;
}

export const WeekChooser = ({ day, week, today, onChoose }: WeekProps) => (
  <div class="day-chooser" role="group" aria-label={text.week}>
    <button type="button" aria-label={text.weekBefore} onClick={() => onChoose(addDays(day, -7))}>
      ‹
    </button>
    <strong aria-live="polite">
      {dateName(week)} – {dateName(addDays(week, 6))}
    </strong>
    <button type="button" aria-label={text.weekAfter} onClick={() => onChoose(addDays(day, 7))}>
      ›
    </button>
    <input type="date" aria-label={text.day} value={day} onChange={event => onChoose(event.currentTarget.value)} />
    {today && (
      <button type="button" class="link" onClick={() => onChoose(today)}>
        {text.thisWeek}
      </button>
    )}
  </div>
);

export const GroupingChooser = ({ value, onChange }: { value: Grouping; onChange: (value: Grouping) => void }) => (
  <div class="segments" role="group" aria-label={text.groupBy}>
    <button type="button" aria-pressed={value === 'hall'} onClick={() => onChange('hall')}>
      {text.byHall}
    </button>
    <button type="button" aria-pressed={value === 'day'} onClick={() => onChange('day')}>
      {text.byDay}
    </button>
  </div>
);

/** The buttons keep the focus when there is no further step. */
export const History = ({ store: { undo, redo } }: { store: PlanStore }) => (
  <>
    <Button class="small" aria-disabled={!undo} onClick={undo}>
      {text.undo}
    </Button>
    <Button class="small" aria-disabled={!redo} onClick={redo}>
      {text.redo}
    </Button>
  </>
);

export const Legend = ({ canEdit }: { canEdit: boolean }) => (
  <footer class="legend">
    <ul>
      {Object.entries(text.legend).map(([kind, name]) => (
        <li key={kind} class={kind}>
          {name}
        </li>
      ))}
    </ul>
    {canEdit && (
      <>
        <p>
          <a href="/staff/import?kind=programme">{text.import}</a> <a href="/staff/halls/new">{text.addHall}</a>
        </p>
        <details>
          <summary>{text.help}</summary>
          {text.helps.map(([device, help]) => (
            <p key={device}>
              <strong>{device}.</strong> {help}
            </p>
          ))}
        </details>
      </>
    )}
  </footer>
);
