import { useEffect, useRef, useState } from 'preact/hooks';

import type { Reservation } from '../../api/types.ts';
import { booking as text } from '../../text/booking.ts';
import { Button } from '../../ui/button.tsx';
import { useSubmit } from '../../ui/hooks.ts';
import { money } from '../../ui/money.ts';
import { ProblemNote } from '../../ui/problem.tsx';
import { type TestCard, testCards } from './methods.ts';
import { startPayment } from './start-payment.ts';

interface Props {
  reservation: Reservation;
  /** The platform uses the built-in test provider. */
  isTest: boolean;
  /** The last payment has failed. */
  hasFailed: boolean;
  /** Runs first, because paying may leave the page. */
  onBook: () => Promise<void>;
  onPaid: () => Promise<void>;
}

export function Pay({ reservation, isTest, hasFailed, onBook, onPaid }: Props) {
  // During an upgrade, regions with the previous release send no `due`.
  const { total, due = total } = reservation;
  const [token, setToken] = useState<TestCard>('tok_ok');
  const [obstacle, setObstacle] = useState<'busy' | 'amount-not-supported'>();
  const isShown = useRef(true);
  useEffect(
    () => () => {
      isShown.current = false;
    },
    [],
  );
  const keepsWaiting = () => {
    setObstacle('busy');
    return isShown.current;
  };
  const { busy, problem, run } = useSubmit(async () => {
    const means = isTest ? ({ method: 'card', token } as const) : ({ method: 'online', token: 'hosted_page' } as const);
    setObstacle(undefined);
    await onBook();
    const payment = await startPayment(reservation, means, keepsWaiting).catch(async error => {
      // For instance, another tab has paid: the page then shows the tickets.
      await onPaid();
      throw error;
    });
    setObstacle(payment.reason === 'amount_not_supported' ? 'amount-not-supported' : undefined);
    if (payment.action) location.href = payment.action.url;
    else await onPaid();
  });
  const refusal = Object.entries(text.paymentProblems).find(([code]) => code === (problem?.code ?? obstacle))?.[1];
  return (
    <form class="pay-form" onSubmit={run}>
      {isTest ? (
        <fieldset>
          <legend>{text.card}</legend>
          <p class="soft">{text.testProvider}</p>
          {testCards.map(card => (
            <label key={card} class="card">
              <input type="radio" name="card" checked={card === token} onChange={() => setToken(card)} />{' '}
              {text.testCards[card]}
            </label>
          ))}
        </fieldset>
      ) : (
        due.amount > 0 && <p class="soft">{text.hostedPage}</p>
      )}
      {busy && obstacle === 'busy' && (
        <p class="notice" role="status">
          {text.providerBusy}
        </p>
      )}
      {hasFailed && !problem && !refusal && !busy && (
        <p class="notice" role="status">
          {text.paymentFailed}
        </p>
      )}
      {refusal ? (
        <p class="notice bad" role="alert">
          {refusal}
        </p>
      ) : (
        <ProblemNote problem={problem} />
      )}
      <Button type="submit" primary busy={busy}>
        {text.pay(money(due))}
      </Button>
    </form>
  );
}
