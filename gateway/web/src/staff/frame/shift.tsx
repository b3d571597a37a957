// Opens and closes shifts. The cashier counts first and sees the expected amount only afterwards.

import type { ComponentChildren } from 'preact';
import { useState } from 'preact/hooks';

import { call } from '../../api/client.ts';
import type { Shift } from '../../api/types.ts';
import { books as text } from '../../text/books.ts';
import { staff } from '../../text/staff.ts';
import { Button } from '../../ui/button.tsx';
import { Dialog } from '../../ui/dialog.tsx';
import { useLoad, useSubmit } from '../../ui/hooks.ts';
import { money } from '../../ui/money.ts';
import { AmountField } from './amount-field.tsx';
import { parseAmount } from './amounts.ts';
import { Note } from './note.tsx';
import { Print } from './print.tsx';

/** Empty in a cinema without shifts. */
export function ShiftBar({ cinema }: { cinema: string }) {
  const path = { id: cinema };
  const { data: till, update } = useLoad(() => call('get', '/v1/cinemas/{id}/till', { path }), [cinema]);
  const [isOpening, setOpening] = useState(false);
  const [closing, setClosing] = useState<Shift>();
  if (!till || (till.cash === 'on' && !till.shift && !closing)) return null;
  const open = async (opening_float: number) => {
    const shift = await call('post', '/v1/cinemas/{id}/shifts', { path, body: { opening_float } });
    update(before => ({ ...before, shift }));
    setOpening(false);
  };
  return (
    <>
      <p class="actions shift">
        {(till.shift || till.cash === 'shifts') && (
          <Button onClick={() => (till.shift ? setClosing(till.shift) : setOpening(true))}>
            {till.shift ? text.closeShift : text.openShift}
          </Button>
        )}
        {till.cash === 'shifts' && !till.shift && text.needsShift}
        {till.cash === 'off' && staff.problems['cash-not-accepted']}
      </p>
      {isOpening && (
        <Dialog title={text.openShift} onClose={() => setOpening(false)}>
          <CountForm label={text.columns.opening_float} currency={till.currency} action={text.openShift} send={open} />
        </Dialog>
      )}
      {closing && (
        <CloseShift
          shift={closing}
          onDone={() => update(before => ({ ...before, shift: null }))}
          onClose={() => setClosing(undefined)}
        />
      )}
    </>
  );
}

interface ShiftProps {
  shift: Shift;
  onDone: () => void;
  onClose: () => void;
}

export function CloseShift({ shift, onDone, onClose, keypad }: ShiftProps & { keypad?: ComponentChildren }) {
  const { currency } = shift.opening_float;
  const [closed, setClosed] = useState<Shift>();
  const [terminal, setTerminal] = useState('');
  const terminal_counted = parseAmount(terminal, currency);
  const close = async (counted: number) => {
    const body = { counted, terminal_counted };
    setClosed(await call('post', '/v1/shifts/{id}/close', { path: { id: shift.id }, body }));
    onDone();
  };
  return (
    <Dialog title={closed ? text.shiftClosed : text.closeShift} onClose={onClose}>
      {closed ? (
        <Closing shift={closed} />
      ) : (
        <CountForm
          label={text.columns.counted}
          hint={text.closingHint}
          currency={currency}
          action={text.closeShift}
          send={close}
          keypad={keypad}
          isIncomplete={!!terminal.trim() && terminal_counted === undefined}
        >
          <AmountField
            label={text.terminalTotal}
            currency={currency}
            value={terminal}
            onText={setTerminal}
            hasKeypad={!!keypad}
          />
        </CountForm>
      )}
    </Dialog>
  );
}

function Closing({ shift }: { shift: Shift }) {
  const { data } = useLoad(() => call('get', '/v1/shifts/{id}', { path: { id: shift.id } }));
  const { columns } = text;
  const rows = [
    [columns.expected, shift.expected],
    [columns.rounding, !!shift.rounding?.amount && shift.rounding],
    [columns.counted, shift.counted],
    [columns.difference, shift.difference],
    [columns.terminal_expected, !!data?.terminal_expected?.amount && data.terminal_expected],
    [columns.terminal_difference, data?.terminal_difference],
  ] as const;
  return (
    <>
      <div class="table" role="status">
        <table>
          <tbody>
            {rows.map(
              ([name, amount]) =>
                amount && (
                  <tr key={name}>
                    <th scope="row">{name}</th>
                    <td class="number">{money(amount)}</td>
                  </tr>
                ),
            )}
          </tbody>
        </table>
      </div>
      <div class="actions">
        <PrintClosing id={shift.id} primary />
      </div>
    </>
  );
}

export const PrintClosing = ({
  id,
  label = text.printClosing,
  primary,
}: {
  id: string;
  label?: string;
  primary?: boolean;
}) => (
  <Print
    label={label}
    primary={primary}
    autofocus={primary}
    print={async () => (await import('../paper/closing.tsx')).printClosing(id)}
  />
);

export function CorrectFloat({ shift, onDone, onClose }: ShiftProps) {
  const correct = async (opening_float: number) => {
    await call('patch', '/v1/shifts/{id}', { path: { id: shift.id }, body: { opening_float } });
    onDone();
    onClose();
  };
  return (
    <Dialog title={text.correctFloat} onClose={onClose}>
      <CountForm
        label={text.columns.opening_float}
        currency={shift.opening_float.currency}
        action={text.save}
        send={correct}
      />
    </Dialog>
  );
}

interface CountProps {
  label: string;
  hint?: string;
  currency: string;
  action: string;
  send: (amount: number) => Promise<void> | void;
  /** Further fields, and whether they prevent sending. */
  children?: ComponentChildren;
  isIncomplete?: boolean;
  keypad?: ComponentChildren;
}

/** A form about one amount. */
export function CountForm({ action, send, children, isIncomplete, keypad, ...field }: CountProps) {
  const [typed, setTyped] = useState('');
  const amount = parseAmount(typed, field.currency);
  const { busy, problem, run } = useSubmit(async () => send(amount!));
  return (
    <form onSubmit={run}>
      <div>
        <AmountField {...field} value={typed} onText={setTyped} hasKeypad={!!keypad} />
        {children}
        <Note problem={problem} />
      </div>
      {keypad}
      <p class="actions">
        <Button type="submit" primary busy={busy} disabled={amount === undefined || isIncomplete}>
          {action}
        </Button>
      </p>
    </form>
  );
}
