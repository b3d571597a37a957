import type { Show } from '../api/types.ts';
import { seatTitle } from '../order/places.ts';
import { door as text } from '../text/door.ts';
import { categoryName, categoryOf } from '../ui/category.ts';
import { clockTime, instant } from '../ui/time.ts';
import type { Verdict } from './verdict.ts';

/** On a phone, the camera's picture pushes the verdict off the screen. */
const reveal = (element: HTMLElement | null) => element?.scrollIntoView({ block: 'nearest' });

interface Props {
  verdict: Verdict | undefined;
  terms: Show['terms'];
  shows: Show[];
}

/** The last decision, large enough to be read from a distance. */
export function VerdictPanel({ verdict, terms, shows }: Props) {
  if (!verdict) return <p class="verdict none">{text.ready}</p>;
  const { admitted, reason, seat, category, at, alone } = verdict;
  const other = shows.find(({ id }) => id === verdict.show);
  const proof = categoryOf(category, terms)?.proof;
  return (
    <div class={`verdict ${admitted ? 'good' : 'stop'}`} role="alert" ref={reveal}>
      <svg viewBox="0 0 24 24" aria-hidden="true">
        <path d={admitted ? 'M4 12.5 10 18.5 20 6.5' : 'M5.5 5.5 18.5 18.5M18.5 5.5 5.5 18.5'} />
      </svg>
      <div>
        <p class="word">{admitted ? text.admitted : text.reasons[reason!]}</p>
        {seat && (
          <p>
            {seatTitle(seat)} {category && `· ${categoryName(category, terms)}`}
          </p>
        )}
        {admitted && proof && (
          <p>
            <strong>{text.checkProof(proof)}</strong>
          </p>
        )}
        {at && !admitted && <p>{text.admittedAt(instant(at))}</p>}
        {other && (
          <p>
            {other.title}, {clockTime(other.starts_at_local)}, {other.hall_name}
          </p>
        )}
        {alone && <p class="alone">{text.alone}</p>}
      </div>
    </div>
  );
}
