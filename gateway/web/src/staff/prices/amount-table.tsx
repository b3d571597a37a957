import type { SeatType } from '../../api/types.ts';
import { amounts as text } from '../../text/amounts.ts';
import { ui } from '../../text/ui.ts';
import { cell, type PriceTable } from './price-table.ts';

interface Props {
  types: SeatType[];
  currency: string;
  prices: PriceTable;
  /** The categories that can have prices, with their names. */
  labels: Record<string, string>;
  onChange: (prices: PriceTable) => void;
}

export function Prices({ types, currency, prices, labels, onChange }: Props) {
  const { categories, amounts } = prices;
  const name = (category: string) => labels[category] ?? category;
  const others = Object.keys(labels).filter(category => !categories.includes(category));
  return (
    <div class="table prices">
      <table>
        <caption>
          {text.prices} ({currency})
        </caption>
        <thead>
          <tr>
            <td />
            {categories.map(category => (
              <th key={category} scope="col">
                {name(category)}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {types.map(type => (
            <tr key={type}>
              <th scope="row">{ui.seatTypes[type]}</th>
              {categories.map(category => {
                const key = cell(type, category);
                return (
                  <td key={category}>
                    <input
                      inputMode="decimal"
                      aria-label={`${ui.seatTypes[type]}, ${name(category)}`}
                      value={amounts[key] ?? ''}
                      onInput={event =>
                        onChange({ ...prices, amounts: { ...amounts, [key]: event.currentTarget.value } })
                      }
                    />
                  </td>
                );
              })}
            </tr>
          ))}
        </tbody>
      </table>
      <p class="more">
        {others.map(category => (
          <button
            key={category}
            type="button"
            class="link"
            onClick={() => onChange({ ...prices, categories: [...categories, category] })}
          >
            + {name(category)}
          </button>
        ))}
      </p>
    </div>
  );
}
