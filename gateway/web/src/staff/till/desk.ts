// What the parts of the till share: its data, and the dialog that is open.

import { useCallback, useLayoutEffect, useMemo, useState } from 'preact/hooks';

import { call } from '../../api/client.ts';
import { Problem } from '../../api/problem.ts';
import type { Cinema, Show } from '../../api/types.ts';
import { useLoad, useStore } from '../../ui/hooks.ts';
import { useEvery } from '../frame/use-every.ts';
import type { Station } from '../station/station.tsx';
import { type Draft, hasGoods, orderOf, type ShowLine } from './draft.ts';
import { createRegister, type Tender } from './register.ts';

export const REFRESH_MS = 15_000;

export type Opened =
  | { name: 'cash' | 'gift-card' | 'reserve' | 'sales' | 'shift' | 'sold-out' | 'settings' | 'void' }
  | { name: 'terminal'; cash?: number }
  | { name: 'seats'; line: ShowLine }
  | { name: 'show'; show: Show }
  | { name: 'sale' | 'booking'; id: string };

/** Text that was scanned, or the empty field for a booking or a code. */
export interface Sought {
  kind: 'scan' | 'booking' | 'code';
  text: string;
}

export type Desk = ReturnType<typeof useDesk>;

export function useDesk(cinema: Cinema, station: Station) {
  const path = { id: cinema.id };
  const register = useMemo(() => createRegister(cinema.id, station.cashier.id), []);
  useLayoutEffect(register.open, []);
  useStore(register.state);
  const state = register.state.value;
  const { draft, sending } = state;
  const [opened, setOpened] = useState<Opened>();
  const [sought, seek] = useState<Sought>();

  // A refusal may be due to a sold-out item or a closed shift.
  const menu = useLoad(() => call('get', '/v1/cinemas/{id}/menu', { path }), [state.refusal]);
  const drawer = useLoad(() => call('get', '/v1/cinemas/{id}/till', { path }), [state.refusal]);
  useEvery(REFRESH_MS, menu.reload);
  useEvery(REFRESH_MS, drawer.reload);

  const quoting = useLoad(async () => (sending || !hasGoods(draft) ? undefined : quoteFor(cinema, draft)), [draft]);
  const { quote, problem } = (quoting.data?.draft === draft && !sending && quoting.data) || {};
  const mayPass = !!problem && (problem.status === 0 || problem.status >= 429);
  useEvery(
    3000,
    useCallback(() => mayPass && quoting.reload(), [mayPass, quoting.reload]),
  );

  const open = (next?: Opened) => {
    seek(undefined);
    setOpened(next);
  };
  return {
    ...state,
    cinema,
    station,
    register,
    edit: register.edit,
    menu,
    drawer,
    needsShift: drawer.data?.cash === 'shifts' && !drawer.data.shift,
    takesCash: drawer.data?.cash !== 'off',
    /** Of the present basket. */
    quote,
    quoteProblem: problem,
    /** Possibly of the basket before the last change, so that prices do not flicker. */
    lastQuote: quoting.data?.quote,
    pay(tender: Tender) {
      if (!quote) return;
      register.sell(draft, quote, tender);
      open();
    },
    opened,
    open,
    close: () => open(),
    sought,
    seek,
  };
}

async function quoteFor({ id }: Cinema, draft: Draft) {
  try {
    return {
      draft,
      quote: await call('post', '/v1/cinemas/{id}/baskets/quote', { path: { id }, body: orderOf(draft) }),
    };
  } catch (problem) {
    if (problem instanceof Problem) return { draft, problem };
    throw problem;
  }
}
