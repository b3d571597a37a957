// What can be put into the basket: the tickets of the chosen show, food and drink, and a gift card.

import type { Money, SeatType, Show } from '../../api/types.ts';
import { usualCategory } from '../../customer/show/selection.ts';
import { pricingOf } from '../../order/pricing.ts';
import { order } from '../../text/order.ts';
import { till as text } from '../../text/till.ts';
import { ui } from '../../text/ui.ts';
import { Button } from '../../ui/button.tsx';
import { categoryName, categoryOf } from '../../ui/category.ts';
import { money } from '../../ui/money.ts';
import { dotted, showFacts } from '../../ui/show-facts.tsx';
import { clockTime } from '../../ui/time.ts';
import type { Desk } from './desk.ts';
import { lineOf, withItem, withLine } from './draft.ts';
import { Paged } from './paged.tsx';

export interface Tile {
  kind: 'ticket' | 'item' | 'card';
  label: string;
  note?: string | null | undefined;
  price?: Money;
  count: number;
  isSoldOut?: boolean;
  add: () => void;
}

function ticketTiles({ draft, register, edit, open }: Desk, show: Show): Tile[] {
  const { prices } = pricingOf(show, 'counter');
  const usual = usualCategory(show);
  const categories = new Set([usual, ...prices.map(({ category }) => category)]);
  // Without a map, wheelchair places need tiles of their own.
  const types: (SeatType | undefined)[] = show.free_seating ? [undefined, 'accessible'] : [undefined];
  return types.flatMap(type =>
    [...categories].flatMap(category => {
      const offers = prices.filter(price => price.category === category);
      const price =
        offers.find(({ seat_type }) => seat_type === (type ?? 'standard')) ?? (type ? undefined : offers[0]);
      if (!price) return [];
      return {
        kind: 'ticket' as const,
        label: categoryName(category, show.terms),
        note: type ? ui.seatTypes[type] : categoryOf(category, show.terms)?.proof,
        price: price.amount,
        count: lineOf(draft, show).tickets.filter(ticket => ticket.category === category && ticket.type === type)
          .length,
        add() {
          const before = lineOf(register.state.value.draft, show);
          const line = { ...before, tickets: [...before.tickets, { category, type }] };
          // Beside chosen seats, the further one has to be chosen too.
          if (line.seats) open({ name: 'seats', line });
          else edit(draft => withLine(draft, line));
        },
      };
    }),
  );
}

/** In the order of the keys 1 to 9. */
export function tilesOf(desk: Desk, show: Show | undefined): Tile[] {
  const { draft, menu, edit, open } = desk;
  const items = (menu.data?.items ?? []).map(item => ({
    kind: 'item' as const,
    label: item.label,
    price: item.price,
    count: draft.items.find(({ code }) => code === item.code)?.quantity ?? 0,
    isSoldOut: item.sold_out,
    add: () => item.sold_out || edit(draft => withItem(draft, item, 1)),
  }));
  const card = { label: text.newCard, count: draft.newCards.length, add: () => open({ name: 'gift-card' }) };
  return [...(show ? ticketTiles(desk, show) : []), ...items, { kind: 'card', ...card }];
}

export function Tiles({ desk, show, tiles }: { desk: Desk; show: Show | undefined; tiles: Tile[] }) {
  const cells = tiles.map(({ kind, label, note, price, count, isSoldOut, add }, at) => (
    <button
      key={kind + label + note}
      type="button"
      class={`tile ${kind}`}
      disabled={isSoldOut}
      aria-keyshortcuts={at < 9 ? String(at + 1) : undefined}
      onClick={add}
    >
      <b>{label}</b>
      {note && <small>{note}</small>}
      <span>
        {isSoldOut ? text.soldOut : price && money(price)}
        {count > 0 ? <span class="count">{count}</span> : at < 9 && <kbd aria-hidden="true">{at + 1}</kbd>}
      </span>
    </button>
  ));
  const tickets = tiles.filter(({ kind }) => kind === 'ticket').length;
  // The key turns back to the first pages for the next customer.
  return (
    <div key={desk.sending?.id} class="goods" inert={!!desk.sending}>
      {show && (
        <>
          <div class="heading">
            <div>
              <h2>{show.title}</h2>
              <p class="soft">{dotted([clockTime(show.starts_at_local), ...showFacts(show), show.hall_name])}</p>
            </div>
            {!show.free_seating && (
              <Button onClick={() => desk.open({ name: 'seats', line: lineOf(desk.draft, show) })}>{text.map}</Button>
            )}
            <Button aria-label={text.aboutShow} onClick={() => desk.open({ name: 'show', show })}>
              ⋯
            </Button>
          </div>
          <Paged class="tiles tickets" label={text.tickets} cells={cells.slice(0, tickets)} />
        </>
      )}
      <div class="heading">
        <h2>{order.food}</h2>
        {!!desk.menu.data?.items.length && (
          <Button onClick={() => desk.open({ name: 'sold-out' })}>{text.markSoldOut}</Button>
        )}
      </div>
      {desk.menu.data || desk.menu.problem ? (
        <Paged class="tiles" label={order.food} cells={cells.slice(tickets)} />
      ) : (
        <div class="loading" />
      )}
    </div>
  );
}
