// The basket before it is sold, and its form for the API. Pure functions.

import type { BasketOrder, SeatType, Show } from '../../api/types.ts';

export interface WantedTicket {
  category: string;
  type?: SeatType | undefined;
}

export interface ShowLine {
  show: Show;
  tickets: WantedTicket[];
  /** One for each ticket, if the cashier has chosen them. Otherwise the sale takes the best ones that are free then. */
  seats?: string[] | undefined;
}

export interface Draft {
  shows: ShowLine[];
  /** Unpaid ones that this basket pays. */
  reservations: { id: string; reference: string; title: string }[];
  items: { code: string; label: string; quantity: number }[];
  /** The amounts of the gift cards that are sold. */
  newCards: number[];
  /** Vouchers, and the gift cards that pay. */
  codes: { id: string; code: string; isVoucher: boolean }[];
  /** What the terminal has charged already. */
  terminal: number;
}

export const EMPTY: Draft = { shows: [], reservations: [], items: [], newCards: [], codes: [], terminal: 0 };

export const hasGoods = ({ shows, reservations, items, newCards }: Draft) =>
  [shows, reservations, items, newCards].some(list => list.length > 0);
export const isEmpty = (draft: Draft) => !hasGoods(draft) && !draft.codes.length && !draft.terminal;

export const lineOf = (draft: Draft, show: Show): ShowLine =>
  draft.shows.find(line => line.show.id === show.id) ?? { show, tickets: [] };

/** Replaces the entry that matches, which keeps its place, or appends. */
export const put = <T>(list: T[], entry: T, isSame: (other: T) => boolean): T[] =>
  list.some(isSame) ? list.map(other => (isSame(other) ? entry : other)) : [...list, entry];

export const withLine = (draft: Draft, line: ShowLine): Draft => ({
  ...draft,
  shows: put(draft.shows, line, ({ show }) => show.id === line.show.id).filter(({ tickets }) => tickets.length),
});

export function withoutTicket(draft: Draft, show: Show, category: string): Draft {
  const { tickets, seats } = lineOf(draft, show);
  const at = tickets.findLastIndex(ticket => ticket.category === category);
  if (at < 0) return draft;
  // The last seat goes, so that the others stay side by side.
  return withLine(draft, { show, tickets: tickets.toSpliced(at, 1), seats: seats?.slice(0, -1) });
}

export function withItem(draft: Draft, { code, label }: { code: string; label: string }, step: number): Draft {
  const isSame = (item: { code: string }) => item.code === code;
  const quantity = (draft.items.find(isSame)?.quantity ?? 0) + step;
  return { ...draft, items: put(draft.items, { code, label, quantity }, isSame).filter(item => item.quantity > 0) };
}

/** Takes one off the lowest line of the goods. */
export function withoutLast(draft: Draft): Draft {
  const [item, line] = [draft.items.at(-1), draft.shows.at(-1)];
  if (draft.newCards.length) return { ...draft, newCards: draft.newCards.slice(0, -1) };
  if (item) return withItem(draft, item, -1);
  if (draft.reservations.length) return { ...draft, reservations: draft.reservations.slice(0, -1) };
  return line ? withoutTicket(draft, line.show, line.tickets.at(-1)!.category) : draft;
}

export const wantedSeats = ({ tickets, seats }: ShowLine) =>
  tickets.map((ticket, at) => (seats ? { category: ticket.category, seat: seats[at]! } : ticket));

export function orderOf({ shows, reservations, items, newCards, codes, terminal }: Draft, cash?: number): BasketOrder {
  return {
    tickets: [
      ...shows.map(line => ({ show_id: line.show.id, seats: wantedSeats(line) })),
      ...reservations.map(({ id }) => ({ reservation_id: id })),
    ],
    items: items.map(({ code, quantity }) => ({ code, quantity })),
    gift_cards: newCards.map(amount => ({ amount })),
    vouchers: codes.flatMap(({ code, isVoucher }) => (isVoucher ? code : [])),
    payment: { gift_cards: codes.flatMap(({ code, isVoucher }) => (isVoucher ? [] : code)), terminal, cash },
  };
}
