// The parts of an exchange that the pages of customers and of staff share.

import { useState } from 'preact/hooks';

import type { Reservation } from '../../api/types.ts';
import { booking as text } from '../../text/booking.ts';
import { Button } from '../../ui/button.tsx';
import { useSubmit } from '../../ui/hooks.ts';
import { ProblemNote } from '../../ui/problem.tsx';
import type { ExchangeDialog } from './exchange-dialog.tsx';

export interface ExchangeProps {
  reservation: Reservation;
  /** The address of a reservation's page, without the id at its end. */
  page: string;
}

export function useExchange(props: ExchangeProps) {
  const [loaded, setLoaded] = useState<{ ExchangeDialog: typeof ExchangeDialog }>();
  const { busy, problem, run } = useSubmit(async () => setLoaded(await import('./exchange-dialog.tsx')));
  return {
    button: (
      <Button busy={busy} onClick={run}>
        {text.exchange}
      </Button>
    ),
    dialog: loaded ? (
      <loaded.ExchangeDialog {...props} onClose={() => setLoaded(undefined)} />
    ) : (
      <ProblemNote problem={problem} />
    ),
  };
}

/** Links the two reservations of an exchange. */
export function ExchangeNote({ reservation: { exchanged_from, exchanged_to, status, tickets }, page }: ExchangeProps) {
  const other = tickets.length ? exchanged_to : exchanged_from;
  if (!other) return null;
  return (
    <p class="notice">
      {tickets.length ? text.exchanged : status === 'reserved' ? text.exchangeOpen : text.exchangeFailed}{' '}
      <a href={page + other}>{text.otherBooking}</a>
    </p>
  );
}
