// Labelled controls with their hint and their error. `name` is the field's path in the API's request.

import type { ComponentChildren, JSX } from 'preact';
import { useContext, useId, useState } from 'preact/hooks';

import type { Problem } from '../../api/problem.ts';
import { concerns, FormProblem, sentence } from './form.tsx';

interface About {
  label: string;
  name: string;
  hint?: ComponentChildren;
  /** Only outside a `Form`. */
  problem?: Problem | undefined;
}

type Props<Tag extends 'input' | 'select' | 'textarea', V> = About & {
  value: V;
  onChange: (value: V) => void;
} & Omit<JSX.IntrinsicElements[Tag], keyof About | 'value' | 'onChange' | 'role' | 'type'>;

export type Options<V extends string = string> = readonly (readonly [value: V, label: string])[];

/** Splits the properties into the attributes of the control, and the texts around it. */
function useControl<P extends About>({ label, name, hint, problem, ...attributes }: P) {
  const id = useId();
  const ofForm = useContext(FormProblem);
  const error = (problem ?? ofForm)?.errors.find(one => concerns(one, name))?.message;
  const about = [hint && `${id}-hint`, error && `${id}-error`].filter(Boolean).join(' ') || undefined;
  const control: object = { ...attributes, id, name, 'aria-invalid': !!error, 'aria-describedby': about };
  const notes = (
    <>
      {hint && (
        <p class="hint" id={`${id}-hint`}>
          {hint}
        </p>
      )}
      {error && (
        <p class="error" id={`${id}-error`}>
          {sentence(error)}
        </p>
      )}
    </>
  );
  const labelled = (element: ComponentChildren) => (
    <div class="field">
      <label for={id}>{label}</label>
      {element}
      {notes}
    </div>
  );
  return { control, notes, labelled };
}

type TextType = 'text' | 'email' | 'url' | 'tel' | 'date' | 'time' | 'datetime-local' | 'color' | 'password' | 'search';

export function TextField({ onChange, ...rest }: Props<'input', string> & { type?: TextType; list?: string }) {
  const { control, labelled } = useControl(rest);
  return labelled(<input {...control} onInput={event => onChange(event.currentTarget.value)} />);
}

export function TextArea({ onChange, ...rest }: Props<'textarea', string>) {
  const { control, labelled } = useControl(rest);
  return labelled(<textarea rows={4} {...control} onInput={event => onChange(event.currentTarget.value)} />);
}

const numberOf = (typed: string) => (typed === '' ? undefined : Number(typed));

/** `undefined` while it is empty. */
export function NumberField({
  value,
  onChange,
  unit,
  ...rest
}: Props<'input', number | undefined> & { unit?: string }) {
  // "1.0" must stay as it is on the way to "1.05".
  const [typed, setTyped] = useState('');
  const { control, labelled } = useControl(rest);
  return labelled(
    <span class="with-unit">
      <input
        {...control}
        type="number"
        value={numberOf(typed) === value ? typed : String(value ?? '')}
        onInput={event => {
          setTyped(event.currentTarget.value);
          onChange(numberOf(event.currentTarget.value));
        }}
      />
      {unit}
    </span>,
  );
}

export function SelectField<V extends string>(props: Props<'select', V> & { options: Options<NoInfer<V>> | Options }) {
  const { onChange, options, ...rest } = props;
  const { control, labelled } = useControl(rest);
  return labelled(
    <select {...control} onChange={event => onChange(event.currentTarget.value as V)}>
      {options.map(([value, label]) => (
        <option key={value} value={value}>
          {label}
        </option>
      ))}
    </select>,
  );
}

export function CheckField({ value, onChange, ...rest }: Props<'input', boolean>) {
  const { control, notes } = useControl(rest);
  return (
    <div class="field">
      <label class="check">
        <input {...control} type="checkbox" checked={value} onChange={event => onChange(event.currentTarget.checked)} />
        {rest.label}
      </label>
      {notes}
    </div>
  );
}

/** Several of some options. Values that are no option stay. */
export function ChecksField({ value, onChange, options, ...rest }: Props<'input', string[]> & { options: Options }) {
  const { control, notes } = useControl(rest);
  return (
    <fieldset class="field checks">
      <legend>{rest.label}</legend>
      <div>
        {options.map(([option, label]) => (
          <label key={option} class="check">
            <input
              {...control}
              id={undefined}
              type="checkbox"
              checked={value.includes(option)}
              onChange={event =>
                onChange(event.currentTarget.checked ? [...value, option] : value.filter(one => one !== option))
              }
            />
            {label}
          </label>
        ))}
      </div>
      {notes}
    </fieldset>
  );
}
