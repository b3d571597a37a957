import type { SeatType, Show } from '../../api/types.ts';
import { show as text } from '../../text/show.ts';
import { categoryName } from '../../ui/category.ts';
import { money } from '../../ui/money.ts';
import { categoriesOf, hasRoom, priceOf } from './selection.ts';

interface Props {
  show: Show;
  /** The category of each person. */
  party: string[];
  /** The seats whose prices are shown. */
  type: SeatType;
  onStep: (category: string, step: 1 | -1) => void;
}

/** Asks who is coming, with a stepper for each category. */
export const Party = ({ show, party, type, onStep }: Props) => (
  <section class="party">
    <h2>{text.who}</h2>
    {categoriesOf(show).map(category => {
      const name = categoryName(category, show.terms);
      const count = party.filter(other => other === category).length;
      const price = priceOf(show, { type }, category);
      return (
        <div key={category}>
          <p>
            {name} <span class="soft">{price && money(price)}</span>
          </p>
          <div class="stepper">
            <button type="button" aria-label={text.fewer(name)} disabled={!count} onClick={() => onStep(category, -1)}>
              −
            </button>
            <output aria-label={name}>{count}</output>
            <button
              type="button"
              aria-label={text.more(name)}
              disabled={!hasRoom(show, party, category)}
              onClick={() => onStep(category, 1)}
            >
              +
            </button>
          </div>
        </div>
      );
    })}
  </section>
);
