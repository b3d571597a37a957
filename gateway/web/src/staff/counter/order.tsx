import type { Show } from '../../api/types.ts';
import { categoriesOf, type Chosen, priceOf } from '../../customer/show/selection.ts';
import { seatLabel } from '../../order/places.ts';
import type { Pricing } from '../../order/pricing.ts';
import { counter as text } from '../../text/counter.ts';
import { freeSeating } from '../../text/free-seating.ts';
import { show as showText } from '../../text/show.ts';
import { ui } from '../../text/ui.ts';
import { Button } from '../../ui/button.tsx';
import { categoryName } from '../../ui/category.ts';
import { Field } from '../../ui/field.tsx';
import { money } from '../../ui/money.ts';

interface Props {
  show: Show;
  pricing: Pricing;
  seats: Chosen[];
  email: string;
  /** Absent if the seats are held already, because the address cannot be changed then. */
  onEmail: ((email: string) => void) | undefined;
  busy: boolean;
  onChoose: (seats: Chosen[]) => void;
  onContinue: () => void;
  onClear: () => void;
}

/** The chosen seats, and the way to the payment. */
export function Order({ show, pricing, seats, email, onEmail, busy, onChoose, onContinue, onClear }: Props) {
  if (!seats.length) return <p class="soft">{(show.free_seating ? freeSeating : text).nothingChosen}</p>;
  return (
    <section class="order" aria-label={text.order}>
      <ul>
        {seats.map(({ seat, category }) => {
          const [name, price] = [seatLabel(seat.name), priceOf(show, seat, category)];
          return (
            <li key={seat.name}>
              <span class="seat-name">
                {show.free_seating ? name : <strong>{name}</strong>}{' '}
                {seat.type !== 'standard' && !show.free_seating && <small>{ui.seatTypes[seat.type]}</small>}
              </span>
              <select
                value={category}
                aria-label={showText.categoryOf(name)}
                onChange={event => {
                  const category = event.currentTarget.value;
                  onChoose(seats.map(other => (other.seat === seat ? { seat, category } : other)));
                }}
              >
                {categoriesOf(show).map(name => (
                  <option key={name} value={name}>
                    {categoryName(name, show.terms)}
                  </option>
                ))}
              </select>
              <span class="price">{price && money(price)}</span>
              <button
                type="button"
                class="close"
                aria-label={showText.remove(name)}
                onClick={() => onChoose(seats.filter(other => other.seat !== seat))}
              >
                ×
              </button>
            </li>
          );
        })}
      </ul>
      {pricing.notes(seats).map(note => (
        <p key={note} class="hint">
          {note}
        </p>
      ))}
      <div class="pay">
        <p>
          <span>{showText.seats(seats.length)}</span> <strong>{money(pricing.total(seats))}</strong>
        </p>
        <Button primary busy={busy} onClick={onContinue} id="continue">
          {text.continue}
        </Button>
      </div>
      {onEmail && (
        <Field label={text.email} name="contact_email" type="email" value={email} onText={onEmail} autocomplete="off" />
      )}
      <button type="button" class="link" onClick={onClear}>
        {text.clear}
      </button>
    </section>
  );
}
