import './attributes-field.css';

import { useId, useState } from 'preact/hooks';

import { prices as text } from '../../text/prices.ts';
import { Button } from '../../ui/button.tsx';
import { attributeName, KNOWN_ATTRIBUTES } from '../../ui/show-facts.tsx';

const MOST = 12;

interface Props {
  legend: string;
  value: string[];
  onChange: (value: string[]) => void;
  /** Own attributes that are in use elsewhere. */
  own?: string[];
}

/** Chooses attributes of a show: known ones, and the cinema's own. */
export function AttributesField({ legend, value, onChange, own = [] }: Props) {
  const id = useId();
  const [typed, setTyped] = useState('');
  // An own attribute stays on offer after it was switched off.
  const [seen, setSeen] = useState(value);
  const offered = [...new Set([...KNOWN_ATTRIBUTES, ...own, ...seen, ...value])];
  const isFull = value.length >= MOST;
  const add = () => {
    const name = typed.trim();
    if (!name || isFull) return;
    const code = offered.find(code => attributeName(code).toLowerCase() === name.toLowerCase()) ?? name;
    setSeen([...seen, code]);
    setTyped('');
    if (!value.includes(code)) onChange([...value, code]);
  };
  return (
    <fieldset class="attributes">
      <legend>{legend}</legend>
      {offered.map(code => {
        const isChosen = value.includes(code);
        return (
          <label key={code} class="check">
            <input
              type="checkbox"
              checked={isChosen}
              disabled={isFull && !isChosen}
              onChange={() => onChange(isChosen ? value.filter(other => other !== code) : [...value, code])}
            />{' '}
            {attributeName(code)}
          </label>
        );
      })}
      <div class="field">
        <label for={id}>{text.ownAttribute}</label>
        <input
          id={id}
          value={typed}
          maxLength={40}
          disabled={isFull}
          onInput={event => setTyped(event.currentTarget.value)}
          // Otherwise a form would be saved without what was typed.
          onBlur={add}
          onKeyDown={event => {
            if (event.key !== 'Enter') return;
            event.preventDefault();
            add();
          }}
        />
        <Button disabled={isFull} onClick={add}>
          {text.addAttribute}
        </Button>
      </div>
    </fieldset>
  );
}
