// The receipt of a basket, and the credit notes of its parts.

import type { Basket } from '../../api/types.ts';
import { Breakdown } from '../../order/breakdown.tsx';
import { order } from '../../text/order.ts';
import { paper as text } from '../../text/paper.ts';
import { dotted } from '../../ui/show-facts.tsx';
import { Code, negative, Sum, withYear } from './parts.tsx';

type Receipt = NonNullable<Basket['receipt']>;

const partsOf = ({ tickets, items }: Basket) => [...tickets, ...(items ? [items] : [])];
export const methodName = (method: string) => text.methods[method] ?? method;

const Seller = ({ name, address, tax_id }: Receipt['seller']) => (
  <>
    <h1>{name}</h1>
    <p>{address}</p>
    {tax_id && (
      <p>
        {order.taxId}: {tax_id}
      </p>
    )}
  </>
);

export function ReceiptSlip({ basket, isCopy }: { basket: Basket; isCopy: boolean }) {
  const { receipt, gift_cards } = basket;
  if (!receipt) return null;
  const goods = receipt.breakdown.lines.reduce((sum, { gross }) => sum + gross.amount, 0);
  return (
    <section class="slip-receipt">
      <Seller {...receipt.seller} />
      <p class="ruled">
        <b>
          {dotted([
            `${order.kinds.sale} ${basket.receipt?.series ?? basket.business_date}/${basket.number}`,
            isCopy && text.copy,
          ])}
        </b>
        <br />
        {withYear(basket.created_at_local)}
      </p>
      {basket.tickets.map(({ reference, title, starts_at_local }) => (
        <p key={reference} class="left">
          <b>{title}</b>
          <br />
          {dotted([withYear(starts_at_local), reference])}
        </p>
      ))}
      {receipt.breakdown.lines.length > 0 && (
        <Breakdown breakdown={receipt.breakdown} total={{ ...receipt.total, amount: goods }} />
      )}
      {gift_cards.length > 0 && (
        <table>
          <tbody>
            {gift_cards.map(({ id, amount }) => (
              <Sum key={id} label={text.newGiftCard} value={amount} />
            ))}
            <Sum total label={text.toPay} value={receipt.total} />
          </tbody>
        </table>
      )}
      <table>
        <tbody>
          <Sum label={order.lines.rounding!} value={receipt.rounding} />
          <Sum label={text.paidBefore} value={receipt.paid_before} />
          {receipt.payments.map(({ method, amount }, at) => (
            <Sum key={at} label={methodName(method)} value={method === 'cash' ? receipt.tendered : amount} />
          ))}
          <Sum label={text.change} value={receipt.change} />
        </tbody>
      </table>
      <Code small svg={receipt.qr_svg} />
    </section>
  );
}

/** Those that `before`, an earlier state of the basket, does not have. Without it, copies of all. */
export function CreditNoteSlips({ basket, before }: { basket: Basket; before?: Basket }) {
  const corrects = text.corrects(`${basket.receipt?.series ?? basket.business_date}/${basket.number}`);
  const notes = partsOf(basket).flatMap(({ receipts }, at) =>
    receipts.slice(before ? partsOf(before)[at]!.receipts.length : 1),
  );
  const cards = basket.gift_cards.filter(({ is_reversed }, at) => is_reversed && !before?.gift_cards[at]!.is_reversed);
  return (
    <>
      {notes.map(({ kind, series, number, seller, issued_at_local, breakdown, total }) => (
        <section key={series + number} class="slip-credit-note">
          <Seller {...seller} />
          <p class="ruled">
            <b>{dotted([`${order.kinds[kind]} ${number}`, !before && text.copy])}</b>
            <br />
            {withYear(issued_at_local)}
            <br />
            {corrects}
          </p>
          <Breakdown breakdown={breakdown} total={total} />
          <p class="soft">
            {order.series} {series}
          </p>
        </section>
      ))}
      {cards.length > 0 && basket.receipt && (
        <section class="slip-credit-note">
          <Seller {...basket.receipt.seller} />
          <p class="ruled">{dotted([corrects, !before && text.copy])}</p>
          <table>
            <tbody>
              {cards.map(({ id, amount }) => (
                <Sum key={id} label={text.giftCard} value={negative(amount)} />
              ))}
            </tbody>
          </table>
        </section>
      )}
    </>
  );
}
