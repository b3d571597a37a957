import { dayName } from '../../ui/business-day.ts';
import { placeOf } from '../../ui/country.ts';
import { browse } from '../../text/browse.ts';
import type { Day } from './schedule.ts';

interface Props {
  days: Day[];
  chosen: string;
  onChoose: (day: string) => void;
}

export const DayPicker = ({ days, chosen, onChoose }: Props) => (
  <div class="days" role="group" aria-label={browse.days}>
    {days.map(({ day, today }) => {
      const isTonight = day < today;
      const { name, date } = dayName(isTonight ? today : day, today, placeOf(days[0]!.shows[0]!));
      return (
        <button key={day} type="button" aria-pressed={day === chosen} onClick={() => onChoose(day)}>
          <strong>{isTonight ? browse.tonight : name}</strong> <span>{date}</span>
        </button>
      );
    })}
  </div>
);
