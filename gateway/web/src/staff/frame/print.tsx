// Buttons that print. Every staff page has this module, so the slips (../paper/) are loaded when they are needed.

import type { Reservation } from '../../api/types.ts';
import { staff as text } from '../../text/staff.ts';
import { Button } from '../../ui/button.tsx';
import { useSubmit } from '../../ui/hooks.ts';
import { Note } from './note.tsx';

interface Look {
  primary?: boolean;
  autofocus?: boolean;
}

export function Print({ label, print, primary, autofocus }: Look & { label: string; print: () => Promise<void> }) {
  const { busy, problem, run } = useSubmit(print);
  return (
    <>
      <Button primary={!!primary} busy={busy} onClick={run} ref={autofocus ? focus : undefined}>
        {label}
      </Button>
      <Note problem={problem} />
    </>
  );
}

const focus = (element: HTMLElement | null) => element?.focus();

/** Prints the tickets of a reservation. */
export function PrintButton({
  reservation,
  onPrinted,
  ...look
}: Look & { reservation: Reservation; onPrinted?: () => void }) {
  const print = async () => {
    await (await import('../paper/tickets.tsx')).printTickets(reservation);
    onPrinted?.();
  };
  return <Print label={text.print} print={print} {...look} />;
}
