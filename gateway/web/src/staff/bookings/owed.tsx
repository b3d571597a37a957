// Money that waits for customers: the cinema's list, and the dialogs that record a handout or reverse it.

import { useState } from 'preact/hooks';

import { once } from '../../api/attempt.ts';
import { call } from '../../api/client.ts';
import { allPages } from '../../api/pages.ts';
import type { Cinema, Payment } from '../../api/types.ts';
import { bookings as text } from '../../text/bookings.ts';
import { Button } from '../../ui/button.tsx';
import { Dialog } from '../../ui/dialog.tsx';
import { useLoad, useSubmit } from '../../ui/hooks.ts';
import { money } from '../../ui/money.ts';
import { instant } from '../../ui/time.ts';
import { Note } from '../frame/note.tsx';
import { ShiftBar } from '../frame/shift.tsx';

/** Empty if the cinema owes nothing. */
export function OwedList({ cinema }: { cinema: Cinema }) {
  const { data, problem } = useLoad(async () => {
    const all = await allPages(cursor => call('get', '/v1/owed-money', { query: { limit: 200, cursor } }));
    return all.filter(owed => owed.cinema_id === cinema.id);
  });
  if (!data?.length) return <Note problem={problem} />;
  return (
    <section>
      <header class="section-head">
        <h2>{text.owedMoney}</h2>
      </header>
      <ShiftBar cinema={cinema.id} />
      <ul class="found">
        {data.map(({ id, reservation_id, reference, method, created_at, amount }) => (
          <li key={id}>
            <a href={`?reservation=${reservation_id}`}>{reference}</a>
            <span>{method && text.methods[method]}</span>
            <span class="soft">{instant(created_at)}</span>
            <span class="state">{text.owed}</span>
            <span class="number">{money(amount)}</span>
          </li>
        ))}
      </ul>
    </section>
  );
}

interface Props {
  payment: Payment;
  onDone: () => void;
  onClose: () => void;
}

export function OwedActions({ payment, onDone }: Omit<Props, 'onClose'>) {
  const [dialog, open] = useState<'payOut' | 'reverse'>();
  const onClose = () => open(undefined);
  const done = () => {
    onClose();
    onDone();
  };
  return (
    <>
      {payment.owed.amount > 0 && (
        <Button primary onClick={() => open('payOut')}>
          {text.payOut}
        </Button>
      )}
      {payment.reversible && <Button onClick={() => open('reverse')}>{text.notPaidOut}</Button>}
      {dialog === 'payOut' && <PayOut payment={payment} onDone={done} onClose={onClose} />}
      {dialog === 'reverse' && <ReverseHandout payment={payment} onDone={done} onClose={onClose} />}
    </>
  );
}

interface PayOutProps extends Omit<Props, 'payment'> {
  payment: Pick<Payment, 'id' | 'method' | 'owed'>;
}

/** Records that the customer gets all that is owed. Only money that did not come as cash can go another way. */
export function PayOut({ payment: { id, method, owed }, onDone, onClose }: PayOutProps) {
  const otherWay = method === 'terminal' ? 'terminal' : 'transfer';
  const [inCash, setInCash] = useState(otherWay === 'transfer');
  const { busy, problem, run } = useSubmit(async () => {
    const body = { amount: owed.amount, reason: inCash ? 'cash' : otherWay, ...(inCash && { in_cash: true }) };
    await once(`payout.${id}`, body, key =>
      call('post', '/v1/payments/{id}/manual-refunds', { path: { id }, body, key }),
    );
    onDone();
  });
  return (
    <Dialog title={text.payOut} onClose={onClose}>
      <form onSubmit={run}>
        {method !== 'cash'
          && [true, false].map(value => (
            <label key={String(value)} class="check">
              <input type="radio" name="way" checked={inCash === value} onChange={() => setInCash(value)} />
              {value ? text.fromDrawer : { terminal: text.onTerminal, transfer: text.byTransfer }[otherWay]}
            </label>
          ))}
        <p class="quote">
          {text.goesBack} <strong>{money(owed)}</strong>
          {inCash && <span class="soft">{text.countsForShift}</span>}
        </p>
        <Note problem={problem} />
        <p class="actions">
          <Button type="submit" primary busy={busy}>
            {text.paidOut}
          </Button>
        </p>
      </form>
    </Dialog>
  );
}

function ReverseHandout({ payment: { id, updated_at }, onDone, onClose }: Props) {
  const { busy, problem, run } = useSubmit(async () => {
    await once(`reversal.${id}`, updated_at, key =>
      call('post', '/v1/payments/{id}/handout-reversals', { path: { id }, key }),
    );
    onDone();
  });
  return (
    <Dialog title={text.notPaidOut} onClose={onClose}>
      <p>{text.reversalWarning}</p>
      <Note problem={problem} />
      <p class="actions">
        <Button primary busy={busy} onClick={run}>
          {text.reverse}
        </Button>
      </p>
    </Dialog>
  );
}
