// Reserving now and paying at the counter.

import { useEffect, useRef, useState } from 'preact/hooks';

import { call } from '../../api/client.ts';
import { Problem } from '../../api/problem.ts';
import type { Reservation, Show } from '../../api/types.ts';
import { payAtCounter as text } from '../../text/pay-at-counter.ts';
import { Button } from '../../ui/button.tsx';
import type { Deadline } from '../../ui/deadline.ts';
import { useNow, useSubmit } from '../../ui/hooks.ts';
import { problemText } from '../../ui/problem.tsx';
import { beginsAt } from '../../ui/sale.ts';
import { dateAndTime } from '../../ui/time.ts';

const CHECK_MS = 5000;
/** What applies if the terms state nothing. */
const RELEASE_MIN = 30;

interface ChoiceProps {
  reservation: Reservation;
  show: Show | undefined;
  /** The cinema takes no payments online. */
  isOnlyWay: boolean;
  onKept: () => Promise<void>;
}

export function CounterChoice({ reservation, show, isOnlyWay, onKept }: ChoiceProps) {
  const { id, pay_at_counter, exchanged_from, due } = reservation;
  const [awaitsLink, setAwaitsLink] = useState(false);
  const now = useNow();
  const { busy, problem, run } = useSubmit(async () => {
    try {
      await call('post', '/v1/reservations/{id}/pay-at-counter', { path: { id } });
    } catch (error) {
      if (!(error instanceof Problem && error.code === 'email-not-confirmed')) throw error;
      if (!awaitsLink) await call('post', '/v1/auth/email/resend');
      return setAwaitsLink(true);
    }
    await onKept();
  });
  // The link opens in another tab, or on another device.
  useEffect(() => {
    if (!awaitsLink || problem || pay_at_counter) return undefined;
    const timer = setInterval(() => void run(), CHECK_MS);
    return () => clearInterval(timer);
  }, [awaitsLink, problem, pay_at_counter]);

  if (pay_at_counter || !due.amount) return null;
  const minutes = Math.max(
    show?.terms?.pay_at_counter?.release_min ?? RELEASE_MIN,
    -(show?.sale_ends_min?.counter ?? 0),
  );
  const isPossible = !exchanged_from && !(show && now >= beginsAt(show) - minutes * 60_000);
  // Customers need not know whose share of the quota is used up.
  const code = problem?.code === 'address-limit' ? 'counter-quota-reached' : problem?.code;
  const refusal = problem && text.problems[String(code === 'wrong-state' ? problem.members.reason : code)];
  // The usual words of a refusal suggest paying here.
  if (isOnlyWay && (!isPossible || refusal)) {
    return (
      <p class="notice" role="alert">
        {text.only} {text.buyThere(reservation.reference)}
      </p>
    );
  }
  if (!isPossible) return null;
  return (
    <>
      {isOnlyWay && <p class="notice">{text.only}</p>}
      <p class="actions">
        <Button primary={isOnlyWay} busy={busy} onClick={run}>
          {text.choose}
        </Button>
        <span class="soft">{text.means(minutes)}</span>
      </p>
      {problem ? (
        <p class="notice bad" role="alert">
          {refusal ?? problemText(problem)}
        </p>
      ) : (
        awaitsLink && (
          <p class="notice" role="status">
            {text.confirm}
          </p>
        )
      )}
    </>
  );
}

interface KeptProps {
  reservation: Reservation;
  isOnlyWay: boolean;
  deadline: Deadline;
  onEnd: () => Promise<void>;
}

export function Kept({ reservation: { reference, pay_by_local }, isOnlyWay, deadline, onEnd }: KeptProps) {
  const heading = useRef<HTMLHeadingElement>(null);
  // The button that led here was further down, and is gone.
  useEffect(() => heading.current?.focus(), []);
  useEffect(() => {
    const timer = setInterval(() => {
      if (deadline.secondsLeft() <= 0) void onEnd();
    }, CHECK_MS);
    return () => clearInterval(timer);
  }, [deadline]);
  return (
    <section class="notice">
      <h2 ref={heading} tabIndex={-1} style={{ outline: 0 }}>
        {text.reference(reference)}
      </h2>
      <p>
        <strong>{text.payBy(dateAndTime(pay_by_local!))}</strong>
      </p>
      <p>
        {text.how} {!isOnlyWay && text.orHere}
      </p>
    </section>
  );
}
