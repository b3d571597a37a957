import type { ComponentChildren } from 'preact';
import { useRef, useState } from 'preact/hooks';

import { call } from '../api/client.ts';
import type { Reservation, Terms } from '../api/types.ts';
import { order as text } from '../text/order.ts';
import { useSubmit } from '../ui/hooks.ts';
import { money } from '../ui/money.ts';
import { problemText } from '../ui/problem.tsx';
import { instant } from '../ui/time.ts';
import { itemsOf } from './lines.ts';

const MAX_QUANTITY = 50;

type Quantities = Record<string, number>;

interface Props {
  reservation: Reservation;
  terms: Terms | null | undefined;
  onChange: (reservation: Reservation) => Promise<void> | void;
}

/** Changes the food and drink of an unpaid reservation. */
export function Menu({ reservation, terms, onChange }: Props) {
  const [unsaved, setUnsaved] = useState<Quantities>();
  const next = useRef<Quantities | undefined>(undefined);
  const quantities = unsaved ?? Object.fromEntries(itemsOf(reservation).map(({ code, quantity }) => [code, quantity]));
  // Clicks during a request are sent after it, so that requests cannot overtake each other.
  const { problem, run } = useSubmit(async () => {
    try {
      while (next.current) {
        const items = Object.entries(next.current).flatMap(([code, quantity]) => (quantity ? { code, quantity } : []));
        next.current = undefined;
        await onChange(
          await call('put', '/v1/reservations/{id}/items', { path: { id: reservation.id }, body: { items } }),
        );
      }
    } finally {
      setUnsaved(undefined);
    }
  });
  const button = (code: string, step: number, label: string) => {
    const quantity = (quantities[code] ?? 0) + step;
    const isPossible = quantity >= 0 && quantity <= MAX_QUANTITY;
    const change = () => {
      setUnsaved((next.current = { ...quantities, [code]: quantity }));
      void run();
    };
    return (
      <button
        type="button"
        class="close"
        aria-label={label}
        aria-disabled={!isPossible}
        onClick={() => isPossible && change()}
      >
        {step > 0 ? '+' : '−'}
      </button>
    );
  };
  if (!terms?.items?.length) return null;
  return (
    <section class="food">
      <h2>{text.food}</h2>
      <ul>
        {terms.items.map(({ code, label, price }) => (
          <li key={code}>
            <p>
              {label} <span class="soft">{money(price)}</span>
            </p>
            {button(code, -1, text.fewer(label))}
            <output aria-label={label}>{quantities[code] ?? 0}</output>
            {button(code, 1, text.more(label))}
          </li>
        ))}
      </ul>
      {problem && (
        <p class="error" role="alert">
          {problem.errors[0]?.message ?? problemText(problem)}
        </p>
      )}
    </section>
  );
}

/** The food and drink of a paid reservation. `children` are shown until it is handed out. */
export function OrderedFood({ reservation, children }: { reservation: Reservation; children: ComponentChildren }) {
  const [items, at] = [itemsOf(reservation), reservation.items_handed_out_at];
  if (!items.length || reservation.status !== 'paid') return null;
  return (
    <section class="food">
      <h2>{text.food}</h2>
      <p>{items.map(({ quantity, label }) => `${quantity} × ${label}`).join(', ')}</p>
      <div aria-live="polite">{at ? <p class="hint">{text.handedOut(instant(at))}</p> : children}</div>
    </section>
  );
}
