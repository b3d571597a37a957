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

interface ChoiceProps {
  reservation: Reservation;
  show: Show;
  onKept: () => Promise<void>;
}

export function CounterChoice({ reservation, show, onKept }: ChoiceProps) {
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

  const minutes = Math.max(show.terms!.pay_at_counter!.release_min, -(show.sale_ends_min?.counter ?? 0));
  if (pay_at_counter || exchanged_from || !due.amount || now >= beginsAt(show) - minutes * 60_000) return null;
  return (
    <>
      <p class="actions">
        <Button busy={busy} onClick={run}>
          {text.choose}
        </Button>
        <span class="soft">{text.means(minutes)}</span>
      </p>
      {problem ? (
        <p class="notice bad" role="alert">
          {text.problems[problem.code] ?? problemText(problem)}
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
  deadline: Deadline;
  onEnd: () => Promise<void>;
}

export function Kept({ reservation: { reference, pay_by_local }, deadline, onEnd }: KeptProps) {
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
      <p>{text.how}</p>
    </section>
  );
}
