import { useEffect, useState } from 'preact/hooks';

import { reports as text } from '../../text/reports.ts';
import { Button } from '../../ui/button.tsx';
import { type Choice, type Comparison, COMPARISONS, type Days, faultOf, PRESETS } from './periods.ts';

interface Props {
  choice: Choice;
  days: Days;
  onChange: (choice: Choice) => void;
}

export function PeriodPicker({ choice, days, onChange }: Props) {
  // While a date is being typed it is often invalid. The report stays until it is valid again.
  const [typed, setTyped] = useState<Days>();
  useEffect(() => setTyped(undefined), [choice]);
  const shown = typed ?? days;
  const fault = faultOf(shown);
  const field = (name: keyof Days) => (
    <input
      type="date"
      aria-label={text[name]}
      aria-invalid={!!fault}
      aria-describedby={fault && 'period-fault'}
      value={shown[name]}
      onChange={event => {
        const period = { ...shown, [name]: event.currentTarget.value };
        setTyped(period);
        if (!faultOf(period)) onChange({ ...choice, period });
      }}
    />
  );
  return (
    <div class="period" role="group" aria-label={text.period}>
      <p>
        {PRESETS.map(period => (
          <Button
            key={period}
            class="small"
            aria-pressed={period === choice.period}
            onClick={() => onChange({ ...choice, period })}
          >
            {text.presets[period]}
          </Button>
        ))}
      </p>
      <p>
        {field('from')}
        <span>–</span>
        {field('to')}
        <select
          aria-label={text.comparison}
          value={choice.comparison}
          onChange={event => onChange({ ...choice, comparison: event.currentTarget.value as Comparison })}
        >
          {COMPARISONS.map(name => (
            <option key={name} value={name}>
              {text.comparisons[name]}
            </option>
          ))}
        </select>
      </p>
      {fault && (
        <p class="error" id="period-fault" role="alert">
          {text.periodFaults[fault]}
        </p>
      )}
    </div>
  );
}
