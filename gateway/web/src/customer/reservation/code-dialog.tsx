// Looks up the code of a gift card or voucher, shows its value, and uses it for a reservation.

import { useState } from 'preact/hooks';

import { once } from '../../api/attempt.ts';
import { call } from '../../api/client.ts';
import { Problem } from '../../api/problem.ts';
import type { GiftCode, Reservation } from '../../api/types.ts';
import { booking } from '../../text/booking.ts';
import { redeem as text } from '../../text/redeem.ts';
import { Button } from '../../ui/button.tsx';
import { Dialog } from '../../ui/dialog.tsx';
import { Field } from '../../ui/field.tsx';
import { useSubmit } from '../../ui/hooks.ts';
import { money } from '../../ui/money.ts';
import { problemText, stateText } from '../../ui/problem.tsx';

const POLL_MS = 1500;

export const discountText = ({ discount: { type, value }, currency }: NonNullable<GiftCode['voucher']>) =>
  text.discounts[type](type === 'percent' ? String(value) : money({ amount: value, currency }));

export const CodeNote = ({ problem }: { problem: Problem | undefined }) =>
  problem ? (
    <p class="notice bad" role="alert">
      {stateText(problem)
        ?? (text.problems as Record<string, string | undefined>)[problem.code]
        ?? problemText(problem)}
    </p>
  ) : null;

async function redeem(id: string, found: GiftCode, code: string): Promise<void> {
  const path = { id };
  // The attempt is stored under the id, so that the browser's storage never contains the code.
  if (found.voucher) {
    await once(`code.${id}`, found.id, key =>
      call('post', '/v1/reservations/{id}/vouchers', { path, body: { code }, key }),
    );
    return;
  }
  const body = { method: 'gift_card', token: code } as const;
  let payment = await once(`code.${id}`, found.id, key =>
    call('post', '/v1/reservations/{id}/payments', { path, body, key }),
  );
  while (payment.status === 'pending') {
    await new Promise(done => setTimeout(done, POLL_MS));
    payment = await call('get', '/v1/payments/{id}', { path: { id: payment.id } });
  }
  if (payment.status === 'failed') throw new Problem(402, { code: 'payment-declined' });
}

interface Props {
  reservation: Reservation;
  reload: () => Promise<void>;
  onClose: () => void;
}

export function CodeDialog({ reservation: { id, show, due }, reload, onClose }: Props) {
  const [code, setCode] = useState('');
  const [checked, setChecked] = useState<{ code: string; found: GiftCode }>();
  const found = checked?.code === code ? checked.found : undefined;
  const { busy, problem, run } = useSubmit(async () => {
    if (found) {
      await redeem(id, found, code).finally(reload);
      onClose();
    } else {
      const body = { cinema_id: show.cinema_id, code };
      setChecked({ code, found: await call('post', '/v1/gift-codes/lookup', { body }) });
    }
  });
  const balance = found?.gift_card?.balance;
  return (
    <Dialog title={booking.useCode} onClose={onClose}>
      <form onSubmit={run}>
        <Field
          label={text.code}
          name="code"
          value={code}
          onText={setCode}
          required
          autofocus
          autocomplete="off"
          spellcheck={false}
        />
        <p role="status">
          {balance && text.balance(money(balance))}
          {found?.voucher && discountText(found.voucher)}
        </p>
        <CodeNote problem={problem} />
        <p class="actions">
          <Button type="submit" primary busy={busy}>
            {balance
              ? text.useCard(money(balance.amount < due.amount ? balance : due))
              : found
                ? text.useVoucher
                : text.check}
          </Button>
        </p>
      </form>
    </Dialog>
  );
}
