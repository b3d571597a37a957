// The last sale, until the next basket begins. The change lies where the keys for payment were, so that the second tap of a
// double tap hits no button.

import { useEffect } from 'preact/hooks';

import type { Basket } from '../../api/types.ts';
import { seatList } from '../../order/places.ts';
import { counter } from '../../text/counter.ts';
import { order } from '../../text/order.ts';
import { paper } from '../../text/paper.ts';
import { staff } from '../../text/staff.ts';
import { till as text } from '../../text/till.ts';
import { Button } from '../../ui/button.tsx';
import { money } from '../../ui/money.ts';
import { dotted } from '../../ui/show-facts.tsx';
import { clockTime } from '../../ui/time.ts';
import { toast } from '../../ui/toast.tsx';
import { Print } from '../frame/print.tsx';
import { printSettings } from '../paper/settings.ts';
import type { Desk } from './desk.ts';
import { printBasket } from './printing.tsx';

export function Sold({ desk, basket, isPrinted }: { desk: Desk; basket: Basket; isPrinted: boolean }) {
  const { cinema, register } = desk;
  useEffect(() => {
    if (isPrinted) return;
    printBasket(cinema, basket, printSettings()).then(
      () => register.markPrinted(basket),
      () => toast(text.notPrinted(basket.number!)),
    );
  }, []);
  const change = basket.receipt?.change;
  const hasTickets = basket.tickets.length > 0;
  return (
    <>
      <div class="heading">
        <h2>{text.sale(basket.number!)}</h2>
        <b>{money(basket.total)}</b>
      </div>
      <ul class="lines" tabIndex={0}>
        {basket.tickets.map(({ reservation_id: id, title, hall_name, starts_at_local, lines }) => (
          <li key={id} class="part">
            <b>{title}</b>
            <small>{dotted([clockTime(starts_at_local), hall_name])}</small>
            {seatList(lines.flatMap(({ kind, seat }) => (kind === 'ticket' && seat) || []))}{' '}
            {lines.some(({ kind }) => kind === 'item') && (
              <Button onClick={() => desk.open({ name: 'booking', id })}>{order.food}</Button>
            )}
          </li>
        ))}
        {basket.items?.lines.map(({ code, quantity, label }) => (
          <li key={code} class="part">
            <b>
              {quantity} × {label}
            </b>
          </li>
        ))}
        {basket.gift_cards.map(({ id, amount, code }) => (
          <li key={id} class="part">
            <b>{dotted([paper.giftCard, money(amount)])}</b>
            <small>{code ?? text.codeLost}</small>
          </li>
        ))}
      </ul>
      <div class="again">
        {(hasTickets || basket.gift_cards.length > 0) && (
          <Print
            label={hasTickets ? staff.print : paper.printGiftCard}
            print={() => printBasket(cinema, basket, { tickets: true })}
          />
        )}
        <Print
          label={text.printReceipt}
          print={() => printBasket(cinema, basket, { receipt: true, isCopy: isPrinted && printSettings().receipt })}
        />
      </div>
      <div class="outcome done" role="alert">
        <h3>{counter.sold}</h3>
        {!!change?.amount && (
          <p>
            {counter.giveChange} <strong>{money(change)}</strong>
          </p>
        )}
        <small>{text.nextHint}</small>
      </div>
    </>
  );
}
