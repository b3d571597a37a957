// Paying with any amount of cash, and on the card terminal. Less than is due leaves the rest to the other means.

import { useEffect, useState } from 'preact/hooks';

import { counter } from '../../text/counter.ts';
import { paper } from '../../text/paper.ts';
import { till as text } from '../../text/till.ts';
import { Button } from '../../ui/button.tsx';
import { Dialog } from '../../ui/dialog.tsx';
import { money } from '../../ui/money.ts';
import { AmountField } from '../frame/amount-field.tsx';
import { parseAmount, plainAmount } from '../frame/amounts.ts';
import type { Desk } from './desk.ts';
import { Keypad } from './keypad.tsx';

/** An empty field means all that is due. The keyboard can open these dialogs before the quote has arrived. */
function useTender({ cinema: { currency }, quoteProblem, close }: Desk, due: number | undefined) {
  const [value, onText] = useState('');
  useEffect(() => quoteProblem && close(), [quoteProblem]);
  const amount = value.trim() ? parseAmount(value, currency) : due;
  const placeholder = due === undefined ? '' : plainAmount({ amount: due, currency });
  return {
    amount,
    rest: due === undefined || amount === undefined ? undefined : due - amount,
    field: { currency, value, onText, placeholder, hasKeypad: true },
    format: (amount: number | undefined) => (amount === undefined ? '…' : money({ amount, currency })),
  };
}

export function CashDialog({ desk }: { desk: Desk }) {
  const due = desk.quote?.due_in_cash.amount;
  const { amount: cash, rest, field, format } = useTender(desk, due);
  const isShort = !!rest && rest > 0;
  const submit = (event: Event) => {
    event.preventDefault();
    if (isShort) desk.open({ name: 'terminal', cash });
    else desk.pay({ cash });
  };
  return (
    <Dialog title={counter.methods.cash} onClose={desk.close}>
      <form onSubmit={submit}>
        <div>
          <p class="due">
            {counter.toPay} <strong>{format(due)}</strong>
          </p>
          <AmountField
            label={counter.received}
            hint={desk.quote && due !== desk.quote.due.amount ? counter.rounded(money(desk.quote.due)) : undefined}
            {...field}
          />
          <p class="due" role="status">
            {isShort ? text.rest : counter.change} <strong>{format(rest && Math.abs(rest))}</strong>
          </p>
        </div>
        <Keypad currency={field.currency} />
        <p class="actions">
          <Button type="submit" primary disabled={rest === undefined}>
            {isShort ? text.restByCard : counter.takeCash}
          </Button>
        </p>
      </form>
    </Dialog>
  );
}

const DOUBLE_PRESS_MS = 700;

/** `cash` has been handed over for a part. */
export function TerminalDialog({ desk, cash }: { desk: Desk; cash?: number | undefined }) {
  const due = desk.quote && Math.max(0, desk.quote.due.amount - (cash ?? 0));
  const { amount: terminal = 0, rest, field, format } = useTender(desk, due);
  // This dialog replaces that for cash, so a second Enter or tap would confirm a charge that nobody has made.
  const [isEarly, setEarly] = useState(cash !== undefined);
  useEffect(() => {
    const timer = setTimeout(() => setEarly(false), DOUBLE_PRESS_MS);
    return () => clearTimeout(timer);
  }, []);
  const submit = (event: Event) => {
    event.preventDefault();
    if (!rest) return desk.pay({ cash, terminal });
    desk.edit(draft => (draft === desk.draft ? { ...draft, terminal: draft.terminal + terminal } : draft));
    desk.close();
  };
  return (
    <Dialog title={paper.methods.terminal!} onClose={desk.close}>
      <form onSubmit={submit}>
        <div>
          <p class="due">
            {counter.toPay} <strong>{format(due)}</strong>
          </p>
          <AmountField label={text.onCard} hint={counter.terminalHint} {...field} />
          <p class="due" role="status">
            {!!rest && (rest < 0 ? text.tooMuch : text.rest)} {!!rest && <strong>{format(Math.abs(rest))}</strong>}
          </p>
        </div>
        <Keypad currency={field.currency} />
        <p class="actions">
          <Button type="submit" primary disabled={isEarly || rest === undefined || rest < 0 || (!!cash && rest > 0)}>
            {counter.approved}
          </Button>
        </p>
      </form>
    </Dialog>
  );
}

/** Takes a charge out of a basket that was not sold. */
export function VoidDialog({ desk: { draft, cinema, edit, close } }: { desk: Desk }) {
  const confirm = () => {
    edit(draft => ({ ...draft, terminal: 0 }));
    close();
  };
  return (
    <Dialog title={paper.methods.terminal!} onClose={close}>
      <p>{text.voidHint(money({ amount: draft.terminal, currency: cinema.currency }))}</p>
      <p class="actions">
        <Button primary onClick={confirm}>
          {text.voided}
        </Button>
      </p>
    </Dialog>
  );
}
