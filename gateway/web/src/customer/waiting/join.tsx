import { useEffect, useState } from 'preact/hooks';

import { call } from '../../api/client.ts';
import { Problem } from '../../api/problem.ts';
import { continueAsGuest, visitor } from '../../api/session.ts';
import type { Show, WaitingEntry } from '../../api/types.ts';
import { ui } from '../../text/ui.ts';
import { waiting as text } from '../../text/waiting.ts';
import { Button } from '../../ui/button.tsx';
import { signInAddress } from '../../ui/frame.tsx';
import { useSubmit } from '../../ui/hooks.ts';
import { EmailField, NameField } from '../../ui/person-fields.tsx';
import { ProblemNote } from '../../ui/problem.tsx';
import { TypoHint } from '../address/typo-hint.tsx';
import { setUnconfirmedWish, unconfirmedWish } from './unconfirmed.ts';

const CHECK_MS = 5000;
const MAX_SEATS = 10;

export function Join({ show, onEntry }: { show: Show; onEntry: (entry: WaitingEntry) => void }) {
  const counts = Array.from({ length: Math.min(show.max_seats_per_customer ?? MAX_SEATS, MAX_SEATS) }, (_, n) => n + 1);
  const asked = Number(new URLSearchParams(location.search).get('seats') ?? 2);
  const [earlier] = useState(() =>
    visitor.value && unconfirmedWish()?.show === show.id ? unconfirmedWish() : undefined,
  );
  const [wish, setWish] = useState(
    earlier ?? { show: show.id, seats: counts.findLast(count => count <= asked) ?? 1, wheelchair: false },
  );
  const [awaitsLink, setAwaitsLink] = useState(!!earlier);
  // The fields stay, so that a stranger can correct an address that gets no mail.
  const [isStranger] = useState(!visitor.value);
  const [name, setName] = useState('');
  const [email, setEmail] = useState('');
  const [emailOfSession, setEmailOfSession] = useState('');

  /** Returns false while the address is not confirmed. */
  async function join(): Promise<boolean> {
    let isUnconfirmed = false;
    try {
      const body = { seats: wish.seats, wheelchair: wish.wheelchair };
      onEntry(await call('put', '/v1/shows/{id}/waiting-list/me', { path: { id: show.id }, body }));
    } catch (error) {
      isUnconfirmed = error instanceof Problem && error.code === 'email-not-confirmed';
      if (!isUnconfirmed) throw error;
    } finally {
      setUnconfirmedWish(isUnconfirmed ? wish : undefined);
      setAwaitsLink(isUnconfirmed);
    }
    return !isUnconfirmed;
  }
  const check = useSubmit(join);
  const submit = useSubmit(async () => {
    check.reset();
    if (isStranger && email !== emailOfSession) {
      await continueAsGuest(email.trim(), name.trim());
      setEmailOfSession(email);
    }
    if (!(await join())) await call('post', '/v1/auth/email/resend');
  });
  useEffect(() => void (earlier && check.run()), []);
  // The link may be opened on another device.
  useEffect(() => {
    const timer = awaitsLink ? setInterval(() => void check.run(), CHECK_MS) : undefined;
    return () => clearInterval(timer);
  }, [awaitsLink, wish]);

  const problem = submit.problem ?? check.problem;
  const reason = problem?.members.reason as keyof typeof text.reasons;
  return (
    <form class="wish" onSubmit={submit.run}>
      <div class="field">
        <label for="seats">{text.seats}</label>
        <select
          id="seats"
          value={wish.seats}
          onChange={event => setWish({ ...wish, seats: Number(event.currentTarget.value) })}
        >
          {counts.map(count => (
            <option key={count} value={count}>
              {count}
            </option>
          ))}
        </select>
      </div>
      <label class="tick">
        <input
          type="checkbox"
          checked={wish.wheelchair}
          onChange={event => setWish({ ...wish, wheelchair: event.currentTarget.checked })}
        />
        {text.wheelchair}
      </label>
      {isStranger && (
        <>
          <NameField value={name} onText={setName} problem={problem} />
          <EmailField value={email} onText={setEmail} problem={problem} hint={text.emailHint} />
          <TypoHint email={email} onTake={setEmail} />
        </>
      )}
      {reason in text.reasons ? (
        <p class="notice" role="alert">
          {text.reasons[reason]} {reason === 'seats-available' && <a href={`/shows/${show.id}`}>{text.toSeats}</a>}
        </p>
      ) : (
        <ProblemNote problem={problem} />
      )}
      {awaitsLink && (
        <p class="notice" role="status">
          {text.confirm}
        </p>
      )}
      <Button type="submit" primary={!awaitsLink} busy={submit.busy}>
        {awaitsLink ? text.sendAgain : text.join}
      </Button>
      {isStranger && (
        <p class="soft">
          {text.haveAccount} <a href={signInAddress()}>{ui.signIn}</a>
        </p>
      )}
    </form>
  );
}
