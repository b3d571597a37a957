// The steps from an empty installation to a cinema that sells.

import { useEffect, useState } from 'preact/hooks';

import type { Cinema } from '../../api/types.ts';
import { setUp as text } from '../../text/set-up.ts';
import { useLoad } from '../../ui/hooks.ts';
import { NoCinema } from '../frame/staff-page.tsx';
import { PageHead } from '../frame/table.tsx';
import { isOwner, mayAddCinemas } from '../frame/workplace.ts';
import { ADDRESSES, doneSteps, isHidden, setHidden, type Step, STEPS } from './steps.ts';

/** The overview before there is a cinema. */
export const Welcome = () =>
  mayAddCinemas() ? (
    <>
      <PageHead title={text.welcome} />
      <Steps done={[]} />
    </>
  ) : (
    <NoCinema title={text.welcome} />
  );

export function Checklist({ cinema }: { cinema: Cinema }) {
  const [isGone, setGone] = useState(isHidden(cinema.id));
  const { data: done } = useLoad(async () => (isGone ? undefined : doneSteps(cinema)));
  // A complete list is shown once, and then costs no more requests.
  useEffect(() => {
    if (done?.length === STEPS.length) setHidden(cinema.id, true);
  }, [done]);
  const hide = () => {
    setHidden(cinema.id, true);
    setGone(true);
  };
  if (isGone) return null;
  return done ? <Steps done={done} onHide={hide} /> : <div class="loading checklist" />;
}

function Steps({ done, onHide }: { done: Step[]; onHide?: () => void }) {
  const next = STEPS.find(step => !done.includes(step));
  const isPossible = (step: Step) => step === 'cinema' || done.includes('cinema');
  return (
    // A cinema that has shows needs the room for them.
    <details class="checklist" open={!done.includes('show') || !next}>
      <summary>
        <h2>{text.checklist}</h2>
        <progress max={STEPS.length} value={done.length} aria-hidden="true" />
        <span>{text.progress(done.length, STEPS.length)}</span>
      </summary>
      <ol>
        {STEPS.map((step, at) => {
          const [{ name, about, action }, isDone] = [text.steps[step], done.includes(step)];
          const isMine = step !== 'legal' || isOwner();
          return (
            <li key={step} class={isDone ? 'done' : undefined}>
              <span class="mark" role="img" aria-label={isDone ? text.done : text.open}>
                {isDone ? '✓' : at + 1}
              </span>
              <p>
                <strong>{name}</strong> <span>{isMine || isDone ? about : text.byOwner}</span>
              </p>
              {!isDone && isMine && isPossible(step) && (
                <a class={step === next ? 'button small primary' : 'button small'} href={ADDRESSES[step]}>
                  {action}
                </a>
              )}
            </li>
          );
        })}
      </ol>
      {onHide && (
        <p class="actions">
          <a href="/staff/import">{text.importAll}</a>
          {isOwner() && <a href="/staff/team">{text.inviteTeam}</a>}
          <button type="button" class="link" onClick={onHide}>
            {text.hide}
          </button>
        </p>
      )}
    </details>
  );
}
