// A secret that is shown once, ready to be copied.

import { useEffect, useRef, useState } from 'preact/hooks';

import { team } from '../../text/team.ts';
import { Button } from '../../ui/button.tsx';
import { TextField } from './fields.tsx';

const text = team.keys;

interface Props {
  label: string;
  hint: string;
  secret: string;
  onClose: () => void;
}

export function Secret({ label, hint, secret, onClose }: Props) {
  const place = useRef<HTMLDivElement>(null);
  const [isCopied, setCopied] = useState(false);
  const select = () => {
    const input = place.current!.querySelector('input')!;
    input.focus();
    input.select();
  };
  useEffect(select, []);
  // If the browser refuses, the secret is selected for copying by hand.
  const copy = () => void navigator.clipboard.writeText(secret).then(() => setCopied(true), select);
  return (
    <div ref={place} class="wide-dialog">
      <TextField label={label} name="key" value={secret} onChange={select} hint={hint} readOnly />
      <p class="actions">
        <Button primary onClick={copy}>
          {text.copy}
        </Button>
        <Button onClick={onClose}>{text.done}</Button>
        <span role="status">{isCopied && text.copied}</span>
      </p>
    </div>
  );
}
