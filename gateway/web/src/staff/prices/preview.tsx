import { useState } from 'preact/hooks';

import { now } from '../../api/clock.ts';
import type { ShowFormat } from '../../api/types.ts';
import { prices as text } from '../../text/prices.ts';
import { attributeName } from '../../ui/show-facts.tsx';
import { clockTime, format as formatDate } from '../../ui/time.ts';
import { addDays, localTime } from '../frame/days.ts';
import type { RuleDraft } from './draft.ts';
import { FormatField } from './format-field.tsx';
import { Check, Input } from './inputs.tsx';
import { attributesOf, periods } from './matching.ts';

/** Which rule applies when during a week, including unsaved changes. */
export function Preview({ rules, zone }: { rules: RuleDraft[]; zone: string }) {
  const [first, setFirst] = useState(localTime(zone, now()).slice(0, 10));
  const [format, setFormat] = useState<ShowFormat>('2d');
  const [chosen, choose] = useState<string[]>([]);
  const attributes = attributesOf(rules);
  const version = [format, ...chosen.filter(code => attributes.includes(code))];
  // The field is empty or has a longer year while somebody types.
  const days = /^2\d{3}-/.test(first) ? Array.from({ length: 7 }, (_, n) => addDays(first, n)) : [];
  return (
    <section class="card-part">
      <header>
        <h2>{text.preview}</h2>
        <p class="soft">{text.previewMeans}</p>
      </header>
      <div class="panel">
        <div class="fields">
          <Input label={text.weekFrom} type="date" value={first} onValue={setFirst} />
          <FormatField value={format} onValue={setFormat} />
        </div>
        {attributes.length > 0 && (
          <fieldset class="chips">
            <legend>{text.attributes}</legend>
            {attributes.map(code => (
              <Check
                key={code}
                label={attributeName(code)}
                value={chosen.includes(code)}
                onValue={isChosen => choose(isChosen ? [...chosen, code] : chosen.filter(other => other !== code))}
              />
            ))}
          </fieldset>
        )}
        <dl class="week">
          {days.map(day => (
            <div key={day}>
              <dt>{formatDate(new Date(day), { weekday: 'short', day: 'numeric', month: 'short' })}</dt>
              {periods(rules, day, version).map(({ from, rule }) => (
                <dd key={from} class={rule ? '' : 'gap'} style={{ '--rule': String(rule ? rules.indexOf(rule) : 0) }}>
                  <small>{clockTime(`${day}T${from}:00`)}</small>{' '}
                  {rule ? rule.name || text.rules.entry(rules.indexOf(rule) + 1) : text.noRule}
                </dd>
              ))}
            </div>
          ))}
        </dl>
      </div>
    </section>
  );
}
