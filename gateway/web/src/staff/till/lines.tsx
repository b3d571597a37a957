// The content of the basket. Lines appear at once; their prices and seats follow with the quote.

import { useLayoutEffect, useRef } from 'preact/hooks';

import { now } from '../../api/clock.ts';
import type { Breakdown, Money } from '../../api/types.ts';
import { seatList } from '../../order/places.ts';
import { order } from '../../text/order.ts';
import { paper } from '../../text/paper.ts';
import { till as text } from '../../text/till.ts';
import { businessDay } from '../../ui/business-day.ts';
import { categoryName } from '../../ui/category.ts';
import { money, sum } from '../../ui/money.ts';
import { dotted } from '../../ui/show-facts.tsx';
import { clockTime, dateAndTime } from '../../ui/time.ts';
import { negative } from '../paper/parts.tsx';
import type { Desk } from './desk.ts';
import { type ShowLine, withItem, withoutTicket } from './draft.ts';

interface RowProps {
  label: string;
  count?: number;
  note?: string | undefined;
  price: Money | null | undefined;
  onLess?: () => void;
}

const Row = ({ label, count, note, price, onLess }: RowProps) => (
  <li class="row">
    <span>
      {count && <b>{count} × </b>}
      {label} {note && <small>{note}</small>}
    </span>
    <span>{price && money(price)}</span>
    {onLess && (
      <button type="button" class="step" aria-label={order.fewer(label)} onClick={onLess}>
        −
      </button>
    )}
  </li>
);

const priceIn = (breakdown: Breakdown | null | undefined, kind: string, code: string) =>
  sum(breakdown?.lines.flatMap(line => (line.kind === kind && line.code === code ? line.gross : [])) ?? []);

function ShowRows({ desk: { lastQuote, edit }, line: { show, tickets, seats } }: { desk: Desk; line: ShowLine }) {
  const part = lastQuote?.tickets.find(part => part.show_id === show.id && !part.reservation_id);
  const isToday = show.business_date <= businessDay(show.time_zone, now());
  return (
    <>
      <li class="part">
        <b>{show.title}</b>
        <small>
          {dotted([(isToday ? clockTime : dateAndTime)(show.starts_at_local), seatList(seats ?? part?.seats ?? [])])}
        </small>
      </li>
      {[...Map.groupBy(tickets, ({ category }) => category)].map(([category, { length }]) => (
        <Row
          key={category}
          label={categoryName(category, show.terms)}
          count={length}
          price={priceIn(part?.breakdown, 'ticket', category)}
          onLess={() => edit(draft => withoutTicket(draft, show, category))}
        />
      ))}
      {part?.breakdown?.lines.map(
        ({ kind, label, gross }) => kind === 'fee' && <Row key={label} label={label} price={gross} />,
      )}
    </>
  );
}

export function Lines({ desk }: { desk: Desk }) {
  const { draft, lastQuote: quote, edit } = desk;
  const { currency } = desk.cinema;
  const list = useRef<HTMLUListElement>(null);
  const length = useRef(0);
  useLayoutEffect(() => {
    const { childElementCount, scrollHeight } = list.current!;
    if (childElementCount > length.current) list.current!.scrollTop = scrollHeight;
    length.current = childElementCount;
  });
  const remove = (name: 'reservations' | 'newCards' | 'codes', at: number) => () =>
    edit(draft => ({ ...draft, [name]: draft[name].toSpliced(at, 1) }));
  return (
    <ul ref={list} class="lines" inert={!!desk.sending}>
      {draft.shows.map(line => (
        <ShowRows key={line.show.id} desk={desk} line={line} />
      ))}
      <li class="rule" aria-hidden="true" />
      {draft.reservations.map(({ id, reference, title }, at) => {
        const part = quote?.tickets.find(part => part.reservation_id === id);
        const note = dotted([title, part && clockTime(part.starts_at_local), seatList(part?.seats ?? [])]);
        return (
          <Row
            key={id}
            label={paper.booking(reference)}
            note={note}
            price={part?.total}
            onLess={remove('reservations', at)}
          />
        );
      })}
      {draft.items.map(item => (
        <Row
          key={item.code}
          label={item.label}
          count={item.quantity}
          price={priceIn(quote?.items, 'item', item.code)}
          onLess={() => edit(draft => withItem(draft, item, -1))}
        />
      ))}
      {draft.newCards.map((amount, at) => (
        <Row key={at} label={text.newCard} price={{ amount, currency }} onLess={remove('newCards', at)} />
      ))}
      {draft.codes.map(({ id, code, isVoucher }, at) => {
        const card = quote?.paying_cards.find(card => card.id === id);
        const uses = quote?.vouchers.find(voucher => voucher.id === id)?.uses ?? 0;
        return (
          <Row
            key={id}
            label={`${isVoucher ? text.voucher : paper.giftCard} …${code.slice(-4)}`}
            note={isVoucher ? text.usedFor(uses) : card && text.remains(money(card.balance_after))}
            price={negative(card?.amount)}
            onLess={remove('codes', at)}
          />
        );
      })}
      {draft.terminal > 0 && (
        <Row
          label={text.charged}
          price={{ amount: -draft.terminal, currency }}
          onLess={() => desk.open({ name: 'void' })}
        />
      )}
    </ul>
  );
}
