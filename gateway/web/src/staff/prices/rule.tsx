import type { ShowFormat } from '../../api/types.ts';
import { prices as text } from '../../text/prices.ts';
import { attributeName } from '../../ui/show-facts.tsx';
import { format } from '../../ui/time.ts';
import { Prices } from './amount-table.tsx';
import { AttributesField } from './attributes-field.tsx';
import { type RuleDraft, SEAT_TYPES } from './draft.ts';
import { Choices, Input } from './inputs.tsx';
import { FORMATS } from './matching.ts';

interface Props {
  rule: RuleDraft;
  currency: string;
  /** The labels of the card's categories. */
  labels: Record<string, string>;
  /** The attributes that the card's rules use. */
  attributes: string[];
  change: (part: Partial<RuleDraft>) => void;
}

/** 1 January 2024 was a Monday. */
const weekday = (day: number): [number, string] => [
  day,
  format(new Date(Date.UTC(2024, 0, day)), { weekday: 'short' }),
];

/** A range without both ends is no condition. */
const unlessEmpty = <T extends object>(range: T) => (Object.values(range).some(Boolean) ? range : null);

export function Rule({ rule, currency, labels, attributes, change }: Props) {
  const times = rule.times ?? { from: '', until: '' };
  const dates = rule.dates ?? { first: '', last: '' };
  return (
    <>
      <Input label={text.name} value={rule.name} onValue={name => change({ name })} required maxLength={60} />
      <Choices
        label={text.weekdays}
        options={[1, 2, 3, 4, 5, 6, 7].map(weekday)}
        value={rule.weekdays ?? []}
        onValue={weekdays => change({ weekdays })}
      />
      <Choices
        label={text.formats}
        options={Object.entries(FORMATS) as [ShowFormat, string][]}
        value={rule.formats ?? []}
        onValue={formats => change({ formats })}
      />
      <details class="rule-attributes">
        <summary>
          {text.attributes}{' '}
          <span class="soft">{rule.attributes?.map(attributeName).join(' + ') || text.anyAttributes}</span>
        </summary>
        <AttributesField
          legend={text.allAttributes}
          value={rule.attributes ?? []}
          own={attributes}
          onChange={attributes => change({ attributes })}
        />
      </details>
      <div class="fields">
        {(['from', 'until'] as const).map(end => (
          <Input
            key={end}
            label={text[end]}
            type="time"
            required={!!rule.times}
            value={times[end]}
            onValue={value => change({ times: unlessEmpty({ ...times, [end]: value }) })}
          />
        ))}
        {(['first', 'last'] as const).map(end => (
          <Input
            key={end}
            label={text[end]}
            type="date"
            required={!!rule.dates}
            value={dates[end]}
            onValue={value => change({ dates: unlessEmpty({ ...dates, [end]: value }) })}
          />
        ))}
      </div>
      <Prices
        types={SEAT_TYPES}
        currency={currency}
        labels={labels}
        prices={{ categories: Object.keys(labels), amounts: rule.amounts }}
        onChange={({ amounts }) => change({ amounts })}
      />
      <p class="hint">{text.emptyRows}</p>
    </>
  );
}
