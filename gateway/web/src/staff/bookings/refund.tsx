import { useState } from 'preact/hooks';

import { once } from '../../api/attempt.ts';
import { call } from '../../api/client.ts';
import type { Money, Payment } from '../../api/types.ts';
import { seatTitle } from '../../order/places.ts';
import { bookings as text } from '../../text/bookings.ts';
import { Button } from '../../ui/button.tsx';
import { Dialog } from '../../ui/dialog.tsx';
import { Field } from '../../ui/field.tsx';
import { useLoad, useSubmit } from '../../ui/hooks.ts';
import { money } from '../../ui/money.ts';
import { parseAmount, plainAmount } from '../frame/amounts.ts';
import { Note } from '../frame/note.tsx';
import { ChooseItems, type ChosenItem } from './choose-items.tsx';

interface Props {
  payment: Payment;
  onDone: () => void;
  onClose: () => void;
}

/** Refunds an amount for some seats and items, or for the whole booking. Only the latter can end the booking. */
export function Refund({ payment: { id, reservation_id, amount, refunded }, onDone, onClose }: Props) {
  const { currency } = amount;
  const lines = useLoad(
    async () => (await call('get', '/v1/reservations/{id}/lines', { path: { id: reservation_id } })).items,
  );
  const standing = (kind: string) => lines.data?.filter(line => line.kind === kind && line.quantity > 0) ?? [];
  const [seats, setSeats] = useState<string[]>([]);
  const [items, setItems] = useState<ChosenItem[]>([]);
  // Until staff type an amount, it is all that is left of the chosen lines.
  const [typed, setTyped] = useState<string>();
  const [reason, setReason] = useState('');
  const wanted = typed === undefined ? undefined : (parseAmount(typed, currency) ?? 0);
  const path = { id };
  const request = { amount: wanted, ...(seats.length ? { seats } : {}), ...(items.length ? { items } : {}) };
  const quote = useLoad(async () => {
    if (wanted === 0) return undefined;
    // A quote needs a reason as well, but does not store it.
    const body = { ...request, reason: '-' };
    const answer = await call('post', '/v1/payments/{id}/refunds', { path, query: { dry_run: true }, body });
    return answer as { refund: Money; left: Money };
  }, [wanted, seats, items]);
  const toggle = (seat: string) => {
    setSeats(seats.includes(seat) ? seats.filter(other => other !== seat) : [...seats, seat]);
    setTyped(undefined);
  };
  const { busy, problem, run } = useSubmit(async () => {
    const body = { ...request, reason: reason.trim() };
    await once(`refund.${id}`, body, key => call('post', '/v1/payments/{id}/refunds', { path, body, key }));
    onDone();
  });
  const isReady = !!quote.data && !quote.problem;
  return (
    <Dialog title={text.refund} onClose={onClose}>
      <form onSubmit={run}>
        {standing('ticket').length + standing('item').length > 0 && (
          <fieldset>
            <legend>{text.refundFor}</legend>
            {standing('ticket').map(({ seat, paid, returned }) => (
              <label key={seat} class="check">
                <input type="checkbox" checked={seats.includes(seat!)} onChange={() => toggle(seat!)} />{' '}
                {seatTitle(seat!)}, {money(paid)}
                {returned.amount > 0 && ` (${text.returned(money(returned))})`}
              </label>
            ))}
            <ChooseItems
              ordered={standing('item')}
              chosen={items}
              onChange={chosen => {
                setItems(chosen);
                setTyped(undefined);
              }}
            />
            <p class="soft">{text.goodwill}</p>
          </fieldset>
        )}
        <Field
          label={`${text.amount} (${currency})`}
          name="amount"
          inputMode="decimal"
          value={typed ?? plainAmount(quote.data?.refund ?? { amount: amount.amount - refunded.amount, currency })}
          onText={setTyped}
          required
          problem={problem}
        />
        <Field
          label={text.reason}
          name="reason"
          value={reason}
          onText={setReason}
          required
          maxLength={200}
          problem={problem}
        />
        {isReady && (
          <p class="quote">
            {text.goesBack} <strong>{money(quote.data!.refund)}</strong>
            <span class="soft">
              {quote.data!.left.amount || seats.length || items.length
                ? text.left(money(quote.data!.left))
                : text.nothingLeft}
            </span>
          </p>
        )}
        <Note problem={quote.problem ?? problem ?? lines.problem} />
        <p class="actions">
          <Button type="submit" primary busy={busy} disabled={!isReady}>
            {text.refundNow}
          </Button>
        </p>
      </form>
    </Dialog>
  );
}
