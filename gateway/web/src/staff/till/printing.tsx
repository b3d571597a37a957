import { call } from '../../api/client.ts';
import type { Basket, Cinema } from '../../api/types.ts';
import { GiftCardSlip } from '../paper/gift-card.tsx';
import { printSlips } from '../paper/printer.tsx';
import { CreditNoteSlips, ReceiptSlip } from '../paper/receipt.tsx';
import { ticketSlips } from '../paper/tickets.tsx';

interface Wanted {
  /** With the gift cards whose codes are known. */
  tickets?: boolean;
  receipt?: boolean;
  isCopy?: boolean;
}

const reservationsOf = ({ tickets }: Basket) =>
  Promise.all(tickets.map(part => call('get', '/v1/reservations/{id}', { path: { id: part.reservation_id } })));

export async function printBasket(cinema: Cinema, basket: Basket, { tickets, receipt, isCopy = false }: Wanted) {
  await printSlips(
    <>
      {tickets && (await Promise.all((await reservationsOf(basket)).map(ticketSlips)))}
      {tickets
        && basket.gift_cards.map(card => card.code && <GiftCardSlip key={card.id} cinema={cinema} card={card} />)}
      {receipt && <ReceiptSlip basket={basket} isCopy={isCopy} />}
      {receipt && isCopy && <CreditNoteSlips basket={basket} />}
    </>,
  );
}
