import type { ComponentChildren } from 'preact';

import type { Show } from '../../api/types.ts';
import type { Pricing } from '../../order/pricing.ts';
import type { Seat } from '../../seat-map/seats.ts';
import { show as text } from '../../text/show.ts';
import { ui } from '../../text/ui.ts';
import { Button } from '../../ui/button.tsx';
import { categoryName } from '../../ui/category.ts';
import { money, sum } from '../../ui/money.ts';
import { categoriesOf, type Chosen, priceOf } from './selection.ts';

interface Props {
  show: Show;
  /** Absent if the show has no terms. */
  pricing: Pricing | undefined;
  seats: Chosen[];
  busy: boolean;
  /** True when the seats of an existing reservation are changed. */
  changing: boolean;
  onCategory: (seat: Seat, category: string) => void;
  onRemove: (seat: Seat) => void;
  onReserve: () => void;
  /** Messages, which stay in sight together with the button. */
  children: ComponentChildren;
}

/** The selected seats with their categories and prices, and the button that reserves them. */
export function Order({ show, pricing, seats, busy, changing, onCategory, onRemove, onReserve, children }: Props) {
  const categories = categoriesOf(show);
  const total =
    pricing?.total(seats) ?? sum(seats.flatMap(({ seat, category }) => priceOf(show, seat, category) ?? []));
  return (
    <section class="order" aria-labelledby="order">
      <h2 id="order" class="hidden">
        {text.order}
      </h2>
      <ul>
        {seats.map(({ seat, category }) => {
          const price = priceOf(show, seat, category);
          return (
            <li key={seat.name}>
              <span class="seat-name">
                <strong>{seat.name}</strong> {seat.type !== 'standard' && <small>{ui.seatTypes[seat.type]}</small>}
              </span>
              <select
                value={category}
                aria-label={text.categoryOf(seat.name)}
                onChange={event => onCategory(seat, event.currentTarget.value)}
              >
                {categories.map(name => (
                  <option key={name} value={name}>
                    {categoryName(name, show.terms)}
                  </option>
                ))}
              </select>
              <span class="price">{price && money(price)}</span>
              <button type="button" class="close" aria-label={text.remove(seat.name)} onClick={() => onRemove(seat)}>
                ×
              </button>
            </li>
          );
        })}
      </ul>
      {pricing?.notes(seats).map(note => (
        <p key={note} class="hint">
          {note}
        </p>
      ))}
      <div class="next">
        {children}
        {seats.length > 0 && (
          <div class="pay">
            {total && (
              <p>
                <span>
                  {seats.length > 3 ? text.seats(seats.length) : seats.map(({ seat }) => seat.name).join(', ')}
                </span>{' '}
                <strong>{money(total)}</strong>
              </p>
            )}
            <Button primary busy={busy} onClick={onReserve}>
              {changing ? text.change : text.reserve}
            </Button>
          </div>
        )}
      </div>
    </section>
  );
}
