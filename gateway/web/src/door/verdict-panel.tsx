import type { Show } from '../api/types.ts';
import { seatList } from '../order/places.ts';
import { door as text } from '../text/door.ts';
import { showFacts } from '../text/show-facts.ts';
import { dotted } from '../ui/show-facts.tsx';
import { dateAndTime, instant } from '../ui/time.ts';
import type { Verdict } from './verdict.ts';
import { categories, startOf } from './words.ts';

/** On a phone, the camera's picture pushes the verdict off the screen. */
export const reveal = (element: HTMLElement | null) => element?.scrollIntoView({ block: 'nearest' });

/** The last decision, large enough to be read from a distance. */
export function VerdictPanel({ verdict }: { verdict: Verdict | undefined }) {
  if (!verdict) return <p class="verdict none">{text.ready}</p>;
  const { reason, alone } = verdict;
  return (
    <div class={`verdict ${reason ? 'stop' : 'good'}`} role="alert" ref={reveal}>
      <p class="word">
        <svg viewBox="0 0 24 24" aria-hidden="true">
          <path d={reason ? 'M5.5 5.5 18.5 18.5M18.5 5.5 5.5 18.5' : 'M4 12.5 10 18.5 20 6.5'} />
        </svg>
        {reason ? text.reasons[reason] : text.admitted}
      </p>
      {reason ? <Refusal {...verdict} /> : <Directions {...verdict} />}
      {alone && <small>{text.alone}</small>}
    </div>
  );
}

function Directions({ show, tickets, missing }: Verdict) {
  if (!show) return null;
  const kinds = categories(tickets);
  return (
    <>
      {!!missing && <p class="proof">{text.missing(missing)}</p>}
      <p class="where">{show.hall_name}</p>
      <p class={tickets.length > 8 ? 'word' : 'where'}>
        {tickets.every(({ seat }) => seat) ? seatList(tickets) : text.visitors(tickets.length)}
      </p>
      <Film show={show} />
      <p>{kinds.length ? dotted(kinds.map(({ label }) => label)) : text.notListed}</p>
      {kinds.map(
        ({ label, proof }) =>
          proof && (
            <p key={label} class="proof">
              {text.checkProof(proof)} <small>{label}</small>
            </p>
          ),
      )}
    </>
  );
}

const Refusal = ({ show, tickets, at }: Verdict) => (
  <>
    {at && <p>{text.admittedAt(instant(at))}</p>}
    {show && (
      <>
        <p>
          <strong>{show.title}</strong>
        </p>
        <p>{dateAndTime(show.starts_at_local)}</p>
        <p>{dotted([show.cinema_name, show.hall_name, seatList(tickets.filter(({ seat }) => seat))])}</p>
      </>
    )}
  </>
);

/** The start, the title and the age rating. */
export function Film({ show }: { show: Show }) {
  const { label, min_age, accompanied_from } = show.age_rating ?? {};
  return (
    <>
      <p>
        <strong>
          {startOf(show)} {show.title}
        </strong>
      </p>
      {label && (
        <p>
          <strong class="rating">{label}</strong>{' '}
          {!!min_age
            && showFacts.age(min_age)
              + (typeof accompanied_from === 'number' ? showFacts.accompanied(accompanied_from) : '')}
        </p>
      )}
    </>
  );
}
