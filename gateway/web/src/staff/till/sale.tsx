// One sale: printing it again, and choosing the lines to refund.

import { useState } from 'preact/hooks';

import { call } from '../../api/client.ts';
import type { Basket, Money, NewBasketRefund } from '../../api/types.ts';
import { seatTitle } from '../../order/places.ts';
import { bookings } from '../../text/bookings.ts';
import { order } from '../../text/order.ts';
import { paper } from '../../text/paper.ts';
import { staff } from '../../text/staff.ts';
import { till as text } from '../../text/till.ts';
import { Button } from '../../ui/button.tsx';
import { categoryName } from '../../ui/category.ts';
import { Dialog } from '../../ui/dialog.tsx';
import { useLoad } from '../../ui/hooks.ts';
import { money } from '../../ui/money.ts';
import { dotted } from '../../ui/show-facts.tsx';
import { dateAndTime } from '../../ui/time.ts';
import { Print } from '../frame/print.tsx';
import { methodName } from '../paper/receipt.tsx';
import { Pending } from './booking.tsx';
import type { Desk } from './desk.ts';
import { Owed } from './owed.tsx';
import { printBasket } from './printing.tsx';
import { openRefund, Refund } from './refund.tsx';

interface Line {
  key: string;
  label: string;
  note?: string;
  /** How many can still go back. */
  quantity: number;
  paid: Money;
}

const ticketsOf = ({ lines }: Basket['tickets'][number]) => lines.filter(({ kind }) => kind === 'ticket');
const itemsOf = ({ items }: Basket) => items?.lines.filter(({ kind }) => kind === 'item') ?? [];

const linesOf = (basket: Basket): Line[] => [
  ...basket.tickets.flatMap(part =>
    ticketsOf(part).map(({ seat, code, label, quantity, paid }) => ({
      key: part.reservation_id + seat,
      label: `${seatTitle(seat!)}, ${label === code ? categoryName(code, undefined) : label}`,
      note: dotted([part.title, dateAndTime(part.starts_at_local)]),
      quantity,
      paid,
    })),
  ),
  ...itemsOf(basket).map(({ code, label, quantity, paid, left }) => ({
    key: code,
    label,
    quantity,
    paid: quantity ? left : paid,
  })),
  ...basket.gift_cards.map(({ id, amount, is_reversed }) => ({
    key: id,
    label: paper.giftCard,
    quantity: is_reversed ? 0 : 1,
    paid: amount,
  })),
];

/** The keys of the lines whose visitors have come in. */
async function admittedOf({ tickets: parts }: Basket): Promise<string[]> {
  const reads = parts.map(({ reservation_id: id }) => call('get', '/v1/reservations/{id}', { path: { id } }));
  return (await Promise.all(reads)).flatMap(({ id, tickets }) =>
    tickets.flatMap(({ status, seat }) => (status === 'admitted' ? id + seat : [])),
  );
}

const refundOf = (basket: Basket, counts: Map<string, number>): NewBasketRefund => ({
  tickets: basket.tickets
    .map(part => ({
      reservation_id: part.reservation_id,
      seats: ticketsOf(part).flatMap(({ seat, quantity }) =>
        quantity && counts.get(part.reservation_id + seat) ? seat! : [],
      ),
    }))
    .filter(({ seats }) => seats.length),
  items: itemsOf(basket).flatMap(({ code }) => (counts.get(code) ? { code, quantity: counts.get(code)! } : [])),
  gift_cards: basket.gift_cards.flatMap(({ id }) => (counts.get(id) ? id : [])),
});

export function SaleDialog({ desk, id }: { desk: Desk; id: string }) {
  const path = { id: desk.cinema.id, basket: id };
  const { data: basket, problem, reload } = useLoad(() => call('get', '/v1/cinemas/{id}/baskets/{basket}', { path }));
  const [refund, setRefund] = useState(() => (openRefund(desk)?.id === id ? openRefund(desk)!.body : undefined));
  const back = async () => {
    await reload();
    setRefund(undefined);
  };
  return (
    <Dialog title={basket?.number ? text.sale(basket.number) : text.sales} onClose={desk.close}>
      <div class="wide-dialog">
        {!basket ? (
          <Pending problem={problem} />
        ) : basket.status !== 'sold' ? (
          <p>{basket.status === 'pending' ? text.unknown : text.notSold}</p>
        ) : refund ? (
          <Refund desk={desk} basket={basket} body={refund} onBack={back} />
        ) : (
          <Sale desk={desk} basket={basket} onRefund={setRefund} />
        )}
      </div>
    </Dialog>
  );
}

function Sale({
  desk: { cinema },
  basket,
  onRefund,
}: {
  desk: Desk;
  basket: Basket;
  onRefund: (body: NewBasketRefund) => void;
}) {
  const [counts, setCounts] = useState(new Map<string, number>());
  const lines = linesOf(basket);
  const { data: admitted } = useLoad(() => admittedOf(basket));
  const payments = basket.receipt?.payments.map(({ method, amount }) => `${methodName(method)} ${money(amount)}`) ?? [];
  const isAnyChosen = [...counts.values()].some(Boolean);
  const wanted = isAnyChosen ? counts : new Map(lines.map(({ key, quantity }) => [key, quantity]));
  return (
    <>
      <p>{dotted([dateAndTime(basket.created_at_local), ...payments])}</p>
      <ul class="entries">
        {lines.map(line => (
          <li key={line.key}>
            <Choice
              line={line}
              count={counts.get(line.key) ?? 0}
              onCount={count => setCounts(new Map(counts).set(line.key, count))}
            />
            {admitted?.includes(line.key) && <span class="badge">{text.wasAdmitted}</span>}
          </li>
        ))}
      </ul>
      {basket.tickets.map(({ reservation_id: id }) => (
        <Owed key={id} id={id} />
      ))}
      <div class="actions">
        {basket.tickets.flatMap(ticketsOf).some(({ quantity }) => quantity) && (
          <Print label={staff.print} print={() => printBasket(cinema, basket, { tickets: true })} />
        )}
        <Print label={text.printReceipt} print={() => printBasket(cinema, basket, { receipt: true, isCopy: true })} />
        {lines.some(({ quantity }) => quantity) && (
          <Button primary={isAnyChosen} onClick={() => onRefund(refundOf(basket, wanted))}>
            {isAnyChosen ? text.refundChosen : text.refundAll}
          </Button>
        )}
      </div>
    </>
  );
}

function Choice({ line, count, onCount }: { line: Line; count: number; onCount: (count: number) => void }) {
  const { label, note, quantity, paid } = line;
  return (
    <>
      <label>
        <input type="checkbox" disabled={!quantity} checked={count > 0} onChange={() => onCount(count ? 0 : 1)} />
        <span>
          <b>{quantity > 1 ? `${quantity} × ${label}` : label}</b>
          {note && <small>{note}</small>}
        </span>
        {!quantity && <span class="badge">{bookings.states.canceled}</span>}
        {money(paid)}
      </label>
      {quantity > 1 && count > 0 && (
        <>
          <button type="button" class="step" aria-label={order.fewer(label)} onClick={() => onCount(count - 1)}>
            −
          </button>
          <output aria-label={label}>{count}</output>
          <button
            type="button"
            class="step"
            aria-label={order.more(label)}
            onClick={() => onCount(Math.min(quantity, count + 1))}
          >
            +
          </button>
        </>
      )}
    </>
  );
}
