// The state of the till: a basket that is being filled, a sale on its way, or its outcome.
//
// A sale is stored with its id before it is sent, and nothing can be changed or sold until the API has said what became of
// it. The state is one value in `localStorage`, so it survives a reload, a crash and a change of the cashier, and two tabs
// are the same till.

import { isSettled } from '../../api/attempt.ts';
import { call } from '../../api/client.ts';
import { Problem } from '../../api/problem.ts';
import { store, stored } from '../../api/storage.ts';
import { createStore } from '../../api/store.ts';
import type { Basket, BasketOrder, BasketQuote } from '../../api/types.ts';
import { type Draft, EMPTY, orderOf } from './draft.ts';

const REQUEST_MS = 10_000;
const PAUSE_MS = 1000;
/** Later the customer may have left, so a sale that has not arrived is no longer sent. */
const SENDING_MS = 120_000;

interface Sending {
  id: string;
  order: BasketOrder;
  cashier: string;
  /** By the device's clock. From then on the till asks only for the outcome. */
  until: number;
}

export interface State {
  draft: Draft;
  sending?: Sending;
  sold?: { basket: Basket; isPrinted: boolean };
  /** The problem because of which `draft` was not sold. */
  refusal?: Problem['members'];
}

export const OUTCOME_UNKNOWN = 'outcome-unknown';

function unlessSettled(error: unknown): undefined {
  if (!(error instanceof Problem && isSettled(error))) throw error;
}

export function createRegister(cinema: string, cashier: string) {
  const slot = `till.${cinema}`;
  const load = () => stored<State>('localStorage', slot) ?? { draft: EMPTY };
  const state = createStore(load());
  const set = (next: State) => {
    store('localStorage', slot, next);
    state.set(next);
  };
  let isOpen = false;
  let isSettling = false;
  let attempt: AbortController | undefined;

  /** Throws while the outcome is unknown. */
  async function ask({ id, order, until, cashier: sender }: Sending): Promise<Basket | Problem> {
    attempt = new AbortController();
    const signal = AbortSignal.any([attempt.signal, AbortSignal.timeout(REQUEST_MS)]);
    const request = { path: { id: cinema, basket: id }, signal };
    const send = () => call('put', '/v1/cinemas/{id}/baskets/{basket}', { ...request, body: order });
    let refusal = new Problem(409, { code: 'basket-not-sold' });
    if (sender === cashier && Date.now() < until) {
      try {
        return await send();
      } catch (error) {
        if (!(error instanceof Problem && isSettled(error))) throw error;
        if ([409, 422].includes(error.status) && error.code !== 'idempotency-key-reused') return error;
        // This refusal may not be about the basket, which an earlier attempt could have sold.
        refusal = error;
      }
    }
    const basket = await call('post', '/v1/cinemas/{id}/baskets/{basket}/abandon', request).catch(unlessSettled);
    // Asking again would not help, as after the loss of the cashier's role.
    if (!basket) return new Problem(403, { code: OUTCOME_UNKNOWN });
    if (basket.status !== 'sold') return refusal;
    // Only the response to the sale itself has the codes of new gift cards.
    return basket.gift_cards.length ? send().catch(() => basket) : basket;
  }

  async function settle(): Promise<void> {
    if (isSettling) return;
    isSettling = true;
    while (isOpen && state.value.sending) {
      const { sending, draft } = state.value;
      const outcome = await ask(sending).catch(() => new Promise<void>(done => setTimeout(done, PAUSE_MS)));
      if (!outcome || !isOpen || state.value.sending?.id !== sending.id) continue;
      // A new draft gets a new quote, and with it a new id.
      if (outcome instanceof Problem) set({ draft: { ...draft }, refusal: outcome.members });
      else set({ draft: EMPTY, sold: { basket: outcome, isPrinted: false } });
    }
    isSettling = false;
  }

  return {
    state,

    /** Returns the function that closes it. */
    open() {
      const follow = ({ key }: StorageEvent) => {
        if (key !== `marquee.${slot}`) return;
        const next = load();
        // The other tab prints its sale.
        state.set(next.sold ? { ...next, sold: { ...next.sold, isPrinted: true } } : next);
      };
      addEventListener('storage', follow);
      isOpen = true;
      // The codes of gift cards are worth money, and not for the next cashier.
      const { sold } = state.value;
      if (sold?.isPrinted && sold.basket.cashier !== cashier) set({ draft: EMPTY });
      void settle();
      return () => {
        isOpen = false;
        // A repetition would have the token of the next cashier.
        attempt?.abort();
        removeEventListener('storage', follow);
      };
    },

    edit(change: (draft: Draft) => Draft): void {
      if (!state.value.sending) set({ draft: change(state.value.draft) });
    },

    /** Ignored unless the quote is that of the present basket, as after the second of two taps. */
    sell(quoted: Draft, quote: BasketQuote, { cash, terminal = 0 }: Tender): void {
      if (state.value.sending || state.value.draft !== quoted) return;
      // The terminal's charge stays in the basket if the sale fails.
      const draft = { ...quoted, terminal: quoted.terminal + terminal };
      const order = { ...orderOf(draft, cash), total: quote.total.amount };
      set({ draft, sending: { id: quote.basket_id, order, cashier, until: Date.now() + SENDING_MS } });
      void settle();
    },

    /** Stops the sale, unless it has taken place. */
    giveUp(): void {
      const { draft, sending } = state.value;
      if (sending) set({ draft, sending: { ...sending, until: 0 } });
      attempt?.abort();
      void settle();
    },

    markPrinted(basket: Basket): void {
      if (state.value.sold?.basket.id === basket.id) set({ draft: EMPTY, sold: { basket, isPrinted: true } });
    },
  };
}

export interface Tender {
  cash?: number | undefined;
  terminal?: number;
}
