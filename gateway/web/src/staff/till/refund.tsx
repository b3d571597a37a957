// Says what a refund gives back, makes it, and says what to hand out. A refund without an answer is stored and opens again
// after a reload, so that it is repeated under its key.

import { useState } from 'preact/hooks';

import { isSettled, once } from '../../api/attempt.ts';
import { call } from '../../api/client.ts';
import { Problem } from '../../api/problem.ts';
import { store, stored } from '../../api/storage.ts';
import type { Basket, BasketRefund, NewBasketRefund } from '../../api/types.ts';
import { till as text } from '../../text/till.ts';
import { ui } from '../../text/ui.ts';
import { Button } from '../../ui/button.tsx';
import { useLoad, useSubmit } from '../../ui/hooks.ts';
import { money } from '../../ui/money.ts';
import { toast } from '../../ui/toast.tsx';
import { Note } from '../frame/note.tsx';
import { printSlips } from '../paper/printer.tsx';
import { CreditNoteSlips, methodName } from '../paper/receipt.tsx';
import { printSettings } from '../paper/settings.ts';
import { Pending } from './booking.tsx';
import type { Desk } from './desk.ts';
import { EMPTY } from './draft.ts';

const slotOf = ({ cinema, station }: Desk) => `till.refund.${cinema.id}.${station.cashier.id}`;
export const openRefund = (desk: Desk) =>
  stored<{ id: string; body: NewBasketRefund; before: Basket }>('sessionStorage', slotOf(desk));

interface Props {
  desk: Desk;
  basket: Basket;
  body: NewBasketRefund;
  onBack: () => void;
}

export function Refund({ desk, basket, body, onBack }: Props) {
  const { id } = basket;
  const path = { id: desk.cinema.id, basket: id };
  const route = '/v1/cinemas/{id}/baskets/{basket}/refunds';
  const earlier = openRefund(desk)?.id === id ? openRefund(desk) : undefined;
  const [done, setDone] = useState<BasketRefund>();
  const preview = useLoad(async () => (earlier ? null : call('post', route, { path, body, query: { dry_run: true } })));
  const { busy, problem, run } = useSubmit(async () => {
    const before = earlier?.before ?? basket;
    const forget = () => store('sessionStorage', slotOf(desk), undefined);
    store('sessionStorage', slotOf(desk), { id, body, before });
    try {
      setDone(await once(`till.refund.${id}`, body, key => call('post', route, { path, body, key })));
    } catch (error) {
      if (error instanceof Problem && isSettled(error)) forget();
      throw error;
    }
    forget();
    if (desk.sold?.basket.id === id) desk.edit(() => EMPTY);
    if (!printSettings().receipt) return;
    await call('get', '/v1/cinemas/{id}/baskets/{basket}', { path })
      .then(after => printSlips(<CreditNoteSlips basket={after} before={before} />))
      .catch(() => toast(text.notPrinted(basket.number!)));
  });
  const isUnknown = !!earlier && !busy;
  return (
    <>
      <div role="status">
        <h3>{done ? text.refunded : text.goesBack}</h3>
        {(done ?? preview.data)?.refunds.map(({ method, amount }, at) => (
          <p key={at} class="due">
            {(done && text.giveBack[method]) ?? methodName(method)} <strong>{money(amount)}</strong>
          </p>
        ))}
        {!!done?.kept.length && <p class="notice bad">{text.partlyRefunded}</p>}
        {preview.problem?.code === 'wrong-state' ? (
          <p class="notice bad">{text.notRefundable}</p>
        ) : (
          preview.data === undefined && <Pending problem={preview.problem} />
        )}
        {isUnknown ? <p class="notice bad">{text.refundUnknown}</p> : <Note problem={problem} />}
      </div>
      <p class="actions">
        <Button disabled={!!earlier} onClick={onBack}>
          {text.back}
        </Button>
        <Button primary busy={busy} disabled={!!done || preview.data === undefined} onClick={run}>
          {isUnknown ? ui.retry : text.refundNow}
        </Button>
      </p>
    </>
  );
}
