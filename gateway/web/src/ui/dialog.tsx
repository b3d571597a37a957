import type { ComponentChildren } from 'preact';
import { useId, useLayoutEffect, useRef } from 'preact/hooks';

import { ui } from '../text/ui.ts';

interface Props {
  title: string;
  onClose: () => void;
  children: ComponentChildren;
}

/** A modal dialog that is open while it is rendered. Its first field gets the focus, or else its content. */
export function Dialog({ title, onClose, children }: Props) {
  const element = useRef<HTMLDialogElement>(null);
  const id = useId();
  // A layout effect ends before the element is removed. Only then does closing return the focus to the opener.
  useLayoutEffect(() => {
    const dialog = element.current!;
    dialog.showModal();
    // The browser would choose the button that closes.
    if (!dialog.querySelector('[autofocus]'))
      for (const better of ['.dialog', ':is(input,select,textarea):enabled'])
        dialog.querySelector<HTMLElement>(better)?.focus();
    return () => dialog.close();
  }, []);
  return (
    <dialog
      ref={element}
      aria-labelledby={id}
      onCancel={event => {
        event.preventDefault();
        onClose();
      }}
      onClick={event => {
        if (event.target === element.current) onClose();
      }}
    >
      <div class="dialog" tabIndex={-1}>
        <header>
          <h2 id={id}>{title}</h2>
          <button type="button" class="close" aria-label={ui.close} onClick={onClose}>
            ×
          </button>
        </header>
        {children}
      </div>
    </dialog>
  );
}
