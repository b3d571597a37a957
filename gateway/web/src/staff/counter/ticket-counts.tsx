import { useEffect, useRef, useState } from 'preact/hooks';

import { read } from '../../api/client.ts';
import { Problem } from '../../api/problem.ts';
import type { SeatType, Show } from '../../api/types.ts';
import { categoriesOf, type Chosen } from '../../customer/show/selection.ts';
import type { Hall, Seat } from '../../seat-map/seats.ts';
import { counter as text } from '../../text/counter.ts';
import { freeSeating } from '../../text/free-seating.ts';
import { ui } from '../../text/ui.ts';
import { Button } from '../../ui/button.tsx';
import { categoryName } from '../../ui/category.ts';
import { useSubmit } from '../../ui/hooks.ts';
import { money } from '../../ui/money.ts';
import { Note } from '../frame/note.tsx';

interface Props {
  show: Show;
  hall: Hall;
  seats: Chosen[];
  onChoose: (seats: Chosen[]) => void;
  /** With free seating: the places of a type that this sale can have. */
  open?: ((type: SeatType) => Seat[]) | undefined;
}

/** Numbers of tickets by category. Enter finds the best seats for them, or gives the categories to the chosen seats. */
export function TicketCounts({ show, hall, seats, onChoose, open }: Props) {
  const categories = categoriesOf(show);
  const types = [...new Set(hall.seats.map(seat => seat.type))];
  const [type, setType] = useState<SeatType>(types.includes('standard') ? 'standard' : types[0]!);
  const [counts, setCounts] = useState<Record<string, number>>({});
  const first = useRef<HTMLInputElement>(null);
  useEffect(() => {
    const counted = open ? seats.filter(({ seat }) => seat.type === type) : seats;
    setCounts(
      Object.fromEntries(categories.map(name => [name, counted.filter(seat => seat.category === name).length])),
    );
  }, [seats, open && type]);
  useEffect(() => first.current?.focus(), []);
  const goesOn = useRef(false);
  useEffect(() => {
    if (goesOn.current) document.getElementById('continue')?.focus();
    goesOn.current = false;
  }, [seats]);

  const { busy, problem, run } = useSubmit(async () => {
    const wanted = categories.flatMap(name => Array<string>(counts[name] ?? 0).fill(name));
    if (open) {
      const places = open(type);
      if (wanted.length > places.length) throw new Problem(409, { code: 'seats-unavailable' });
      goesOn.current = true;
      // Places and wheelchair places are entered one after the other.
      const others = seats.filter(({ seat }) => seat.type !== type);
      return onChoose([...others, ...wanted.map((category, i) => ({ seat: places[i]!, category }))]);
    }
    if (!wanted.length) return;
    const places =
      wanted.length === seats.length && seats.every(({ seat }) => seat.type === type)
        ? seats.map(({ seat }) => seat)
        : await bestSeats(wanted.length, wanted[0]!);
    goesOn.current = true;
    onChoose(places.map((seat, i) => ({ seat, category: wanted[i]! })));
  });
  async function bestSeats(count: number, category: string) {
    const query = { count, category, type };
    const found = await read('/v1/shows/{id}/best-seats', { path: { id: show.id }, query });
    return found.seats.map(({ seat }) => hall.byName.get(seat)!);
  }

  return (
    <form class="counts panel" onSubmit={run}>
      {categories.map((name, i) => {
        const price = show.prices.find(price => price.category === name && price.seat_type === type);
        return (
          <label key={name}>
            <span>{categoryName(name, show.terms)}</span>
            <small>{price && money(price.amount)}</small>
            <input
              ref={i === 0 ? first : undefined}
              type="number"
              min={0}
              max={100}
              value={counts[name] || ''}
              placeholder="0"
              onFocus={event => event.currentTarget.select()}
              onInput={event => setCounts({ ...counts, [name]: event.currentTarget.valueAsNumber || 0 })}
            />
          </label>
        );
      })}
      <div>
        <select
          aria-label={text.seatType}
          value={type}
          onChange={event => setType(event.currentTarget.value as SeatType)}
        >
          {types.map(type => (
            <option key={type} value={type}>
              {ui.seatTypes[type]}
            </option>
          ))}
        </select>
        <Button type="submit" busy={busy}>
          {open ? freeSeating.take : text.best}
        </Button>
      </div>
      {open && problem ? (
        <p class="notice bad" role="alert">
          {freeSeating.tooFew}
        </p>
      ) : (
        <Note problem={problem} />
      )}
    </form>
  );
}
