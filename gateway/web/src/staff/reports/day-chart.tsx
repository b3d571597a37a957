import { reports as text } from '../../text/reports.ts';
import { inUse, type Sum } from './takings.ts';

const METHODS = ['cash', 'card', 'terminal', 'online'] as const;

interface Props {
  days: Sum[];
  /** As many days, which are drawn as lines. */
  before: Sum[] | undefined;
  nameOf: (day: Sum) => string;
  amount: (value: number) => string;
}

/** Takings of each day by method of payment. Hidden from screen readers, because the table has the same numbers. */
export function DayChart({ days, before = [], nameOf, amount }: Props) {
  const sumOf = (day: Sum) => METHODS.reduce((sum, method) => sum + day[method], 0);
  const most = Math.max(...days.map(sumOf), ...before.map(sumOf));
  if (!most || days.length < 2) return null;
  const namedEvery = days.length <= 10 ? 1 : Math.max(5, Math.ceil(days.length / 7));
  return (
    <figure class={days.length > 31 ? 'chart panel dense' : 'chart panel'} aria-hidden="true">
      <ul class="bars">
        {days.map((day, i) => (
          <li key={day.key} title={`${nameOf(day)}: ${amount(sumOf(day))}`}>
            {days.length <= 10 && <span class="value">{sumOf(day) ? amount(sumOf(day)) : ''}</span>}
            <div class="column" style={{ height: `${(100 * sumOf(day)) / most}%` }}>
              {METHODS.map(method => (
                <span key={method} class={method} style={{ flexGrow: day[method] }} />
              ))}
            </div>
            {!!before[i] && sumOf(before[i]) > 0 && (
              <span class="earlier" style={{ bottom: `${(100 * sumOf(before[i])) / most}%` }} />
            )}
          </li>
        ))}
      </ul>
      <ul class="names">
        {days.map((day, i) => (
          <li key={day.key}>{i % namedEvery === 0 && nameOf(day).split(', ')[1]}</li>
        ))}
      </ul>
      <figcaption>
        {inUse(METHODS, days).map(method => (
          <span key={method}>
            <i class={method} /> {text[method]}
          </span>
        ))}
        {before.some(sumOf) && (
          <span>
            <i class="earlier" /> {text.before}
          </span>
        )}
      </figcaption>
    </figure>
  );
}
