import type { ComponentChildren, JSX } from 'preact';
import { useId } from 'preact/hooks';

import type { Problem } from '../api/problem.ts';
import { fieldText } from './problem.tsx';

type Props = Omit<JSX.IntrinsicElements['input'], 'name' | 'role' | 'type'> & {
  type?: 'text' | 'email' | 'password' | 'tel' | 'number';
  label: string;
  hint?: ComponentChildren;
  /** The field's name in the API: its error is shown here. */
  name: string;
  problem?: Problem | undefined;
  onText: (text: string) => void;
};

/** A labelled text field with its hint and its error. */
export function Field({ label, hint, problem, onText, name, ...input }: Props) {
  const id = useId();
  const error = problem && fieldText(problem, name);
  const about = [hint && `${id}-hint`, error && `${id}-error`].filter(Boolean).join(' ');
  return (
    <div class="field">
      <label for={id}>{label}</label>
      <input
        {...(input as object)}
        id={id}
        name={name}
        aria-invalid={!!error}
        aria-describedby={about || undefined}
        onInput={event => onText(event.currentTarget.value)}
      />
      {hint && (
        <p class="hint" id={`${id}-hint`}>
          {hint}
        </p>
      )}
      {error && (
        <p class="error" id={`${id}-error`}>
          {error}
        </p>
      )}
    </div>
  );
}
