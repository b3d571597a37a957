// Chooses further days for shows: weekdays, and a last date.

import { planner as text } from '../../text/planner.ts';
import { addDays } from '../frame/days.ts';
import { ChecksField, TextField } from '../frame/fields.tsx';
import { weekdayName } from './names.ts';
import { daysFrom, daysOn, weekdayOf } from './week.ts';

const MOST_DAYS = 91;

export interface Repetition {
  weekdays: string[];
  /** Undefined: the end of the week. */
  until?: string;
}

/** The days from the first of `week` on. */
export const daysOf = ({ weekdays, until }: Repetition, week: string): string[] =>
  daysOn(weekdays.map(Number), week, [until || addDays(week, 6), addDays(week, MOST_DAYS)].sort()[0]!);

interface Props {
  label: string;
  week: string;
  value: Repetition;
  onChange: (value: Repetition) => void;
}

export function Weekdays({ label, week, value, onChange }: Props) {
  const options = daysFrom(week).map(day => [String(weekdayOf(day)), weekdayName(day)] as const);
  const isDaily = value.weekdays.length === options.length;
  return (
    <div class="weekdays">
      <ChecksField
        label={label}
        name="weekdays"
        options={options}
        value={value.weekdays}
        onChange={weekdays => onChange({ ...value, weekdays })}
      />
      <button
        type="button"
        class="link"
        aria-pressed={isDaily}
        onClick={() => onChange({ ...value, weekdays: isDaily ? [] : options.map(([weekday]) => weekday) })}
      >
        {text.everyDay}
      </button>
      {value.weekdays.length > 0 && (
        <TextField
          label={text.until}
          name="until"
          type="date"
          required
          min={week}
          max={addDays(week, MOST_DAYS)}
          value={value.until ?? addDays(week, 6)}
          onChange={until => onChange({ ...value, until })}
        />
      )}
    </div>
  );
}
