import { useEffect, useRef, useState } from 'preact/hooks';

import { once } from '../../api/attempt.ts';
import { call } from '../../api/client.ts';
import { Problem } from '../../api/problem.ts';
import type { Reservation } from '../../api/types.ts';
import { counterTestCards, type TestCard } from '../../customer/reservation/methods.ts';
import { booking } from '../../text/booking.ts';
import { counter as text } from '../../text/counter.ts';
import { Button } from '../../ui/button.tsx';
import { useLoad, useSubmit } from '../../ui/hooks.ts';
import { money } from '../../ui/money.ts';
import { likelyAmounts, parseAmount, plainAmount } from '../frame/amounts.ts';
import { Note } from '../frame/note.tsx';

const POLL_MS = 1500;

interface Props {
  reservation: Reservation;
  onBack: () => void;
  /** `change` is in the smallest unit of the currency. */
  onPaid: (reservation: Reservation, change: number) => void;
}

export function Payment({ reservation, onBack, onPaid }: Props) {
  // During an upgrade, regions with the previous release send no `due`.
  const { id, total, due: exact = total } = reservation;
  const { currency } = exact;
  const [method, setMethod] = useState<keyof typeof text.methods>('cash');
  const [token, setToken] = useState<TestCard>('tok_ok');
  const { data: options } = useLoad(
    () => call('get', '/v1/reservations/{id}/payment-options', { path: { id } }),
    [id, exact.amount],
  );
  // Real cards are charged on the terminal.
  const takesCards = !options || options.provider === 'test';
  const due = (method === 'cash' && options?.due_in_cash) || exact;
  const [typed, setTyped] = useState('');
  const received = typed.trim() ? parseAmount(typed, currency) : due.amount;
  const change = (received ?? 0) - due.amount;
  const input = useRef<HTMLInputElement>(null);
  useEffect(() => {
    if (method === 'cash') input.current?.focus();
  }, [method]);

  const isClosed = useRef(false);
  useEffect(
    () => () => {
      isClosed.current = true;
    },
    [],
  );

  const { busy, problem, run } = useSubmit(async () => {
    if (method === 'cash' && change < 0) return;
    const body = method === 'card' ? { method, token } : { method };
    const path = { id };
    let payment = await once(`pay.${id}`, body, key =>
      call('post', '/v1/reservations/{id}/payments', { path, body, key }),
    );
    while (payment.status === 'pending' && !isClosed.current) {
      await new Promise(done => setTimeout(done, POLL_MS));
      payment = await call('get', '/v1/payments/{id}', { path: { id: payment.id } });
    }
    if (payment.status === 'failed') throw new Problem(409, { code: 'payment-declined' });
    // The bookings page shows a payment that is completed later.
    if (payment.status === 'pending') return;
    const paid = await call('get', '/v1/reservations/{id}', { path });
    // An exchange can fail after its difference was paid, or wait for another region. The booking shows which.
    if (paid.exchanged_from && paid.status !== 'paid') location.href = `/staff/bookings?reservation=${id}`;
    else onPaid(paid, method === 'cash' && typed.trim() ? received! - payment.amount.amount : 0);
  });

  return (
    <form class="till panel" onSubmit={run}>
      <p class="due">
        {text.toPay} <strong>{money(due)}</strong>
      </p>
      {due.amount !== exact.amount && <p class="hint">{text.rounded(money(exact))}</p>}
      <fieldset class="methods">
        <legend class="hidden">{text.method}</legend>
        {(['cash', 'terminal', 'card'] as const)
          .filter(name => name !== 'card' || takesCards)
          .map(name => (
            <label key={name}>
              <input type="radio" name="method" checked={method === name} onChange={() => setMethod(name)} />{' '}
              {text.methods[name]}
            </label>
          ))}
      </fieldset>
      {method === 'cash' ? (
        <>
          <label for="received">{text.received}</label>
          <input
            ref={input}
            id="received"
            inputMode="decimal"
            autocomplete="off"
            placeholder={plainAmount(due)}
            value={typed}
            aria-invalid={received === undefined}
            aria-describedby="change"
            onInput={event => setTyped(event.currentTarget.value)}
          />
          <p class="notes">
            {likelyAmounts(due.amount).map(amount => (
              <Button key={amount} onClick={() => setTyped(plainAmount({ amount, currency }))}>
                {money({ amount, currency })}
              </Button>
            ))}
          </p>
          <output id="change" class="due" for="received">
            {received === undefined ? (
              text.noAmount
            ) : change < 0 ? (
              text.missing(money({ amount: -change, currency }))
            ) : (
              <>
                {text.change} <strong>{money({ amount: change, currency })}</strong>
              </>
            )}
          </output>
        </>
      ) : method === 'terminal' ? (
        <p class="hint">{text.terminalHint}</p>
      ) : (
        <>
          <label for="card">{booking.card}</label>
          <select id="card" value={token} onChange={event => setToken(event.currentTarget.value as TestCard)}>
            {counterTestCards.map(card => (
              <option key={card} value={card}>
                {booking.testCards[card]}
              </option>
            ))}
          </select>
          <p class="hint">{booking.testProvider}</p>
          {busy && <p role="status">{text.waitingForBank}</p>}
        </>
      )}
      <Note problem={problem} />
      <p class="actions">
        <Button type="submit" primary busy={busy}>
          {{ cash: text.takeCash, terminal: text.approved, card: booking.pay(money(due)) }[method]}
        </Button>
        <Button onClick={onBack}>{text.back}</Button>
      </p>
    </form>
  );
}
