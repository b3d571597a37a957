import { useEffect, useRef } from 'preact/hooks';

import { door as text } from '../text/door.ts';
import { Button } from '../ui/button.tsx';
import { Field } from '../ui/field.tsx';
import { allowSound } from './signal.ts';

/** For a booking's reference, and for a hand scanner, whose typing arrives here wherever the focus was. */
export function CodeField({ onCode }: { onCode: (code: string) => void }) {
  const form = useRef<HTMLFormElement>(null);
  const input = () => form.current?.querySelector('input');
  useEffect(() => {
    const attract = ({ key, ctrlKey, metaKey }: KeyboardEvent) => {
      if (/^\S$/.test(key) && !ctrlKey && !metaKey && !document.querySelector('dialog[open]')) input()?.focus();
    };
    addEventListener('keydown', attract);
    return () => removeEventListener('keydown', attract);
  }, []);
  const submit = (event: Event) => {
    event.preventDefault();
    const code = input()?.value.trim();
    form.current?.reset();
    if (code) onCode(code);
  };
  return (
    <form class="typed" ref={form} onSubmit={submit}>
      <Field
        label={text.typed}
        name="code"
        onText={allowSound}
        maxLength={8192}
        autocomplete="off"
        autocapitalize="characters"
        spellcheck={false}
      />
      <Button type="submit">{text.check}</Button>
    </form>
  );
}
