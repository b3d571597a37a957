// The cashier's drawer: opening a shift, cash in and out, closing.

import { useState } from 'preact/hooks';

import { once } from '../../api/attempt.ts';
import { call } from '../../api/client.ts';
import { Problem } from '../../api/problem.ts';
import type { Shift } from '../../api/types.ts';
import { books } from '../../text/books.ts';
import { paper } from '../../text/paper.ts';
import { till as text } from '../../text/till.ts';
import { Button } from '../../ui/button.tsx';
import { Dialog } from '../../ui/dialog.tsx';
import { Field } from '../../ui/field.tsx';
import { useLoad } from '../../ui/hooks.ts';
import { money } from '../../ui/money.ts';
import { dotted } from '../../ui/show-facts.tsx';
import { clockTime } from '../../ui/time.ts';
import { localTime } from '../frame/days.ts';
import { Confirm } from '../frame/form.tsx';
import { CloseShift, CountForm, PrintClosing } from '../frame/shift.tsx';
import { Pending } from './booking.tsx';
import type { Desk } from './desk.ts';
import { Keypad } from './keypad.tsx';

type Kind = 'put_in' | 'taken_out';

export function ShiftDialog({ desk }: { desk: Desk }) {
  const { cinema, drawer, close } = desk;
  const { currency } = cinema;
  const { shift, last_shift_id } = drawer.data ?? {};
  const [closing, setClosing] = useState<Shift>();
  const [kind, setKind] = useState<Kind>();
  const keypad = <Keypad currency={currency} />;
  const open = async (opening_float: number) => {
    const shift = await call('post', '/v1/cinemas/{id}/shifts', { path: { id: cinema.id }, body: { opening_float } });
    drawer.update(before => ({ ...before, shift }));
    close();
  };
  if (closing) {
    const onDone = () => drawer.update(before => ({ ...before, shift: null, last_shift_id: closing.id }));
    return <CloseShift shift={closing} keypad={keypad} onDone={onDone} onClose={close} />;
  }
  if (shift && kind) return <MoveCash shift={shift} kind={kind} onClose={() => setKind(undefined)} />;
  return (
    <Dialog key={!drawer.data} title={drawer.data && !shift ? books.openShift : text.shift} onClose={close}>
      {!drawer.data ? (
        <Pending problem={drawer.problem} />
      ) : shift ? (
        <>
          <Movements shift={shift} zone={cinema.time_zone} />
          <p class="actions wide-dialog">
            <Button onClick={() => setKind('put_in')}>{text.move.put_in}</Button>
            <Button onClick={() => setKind('taken_out')}>{text.move.taken_out}</Button>
            <Button primary disabled={!!desk.sending} onClick={() => setClosing(shift)}>
              {books.closeShift}
            </Button>
          </p>
        </>
      ) : (
        <CountForm
          label={books.columns.opening_float}
          currency={currency}
          action={books.openShift}
          send={open}
          keypad={keypad}
        >
          {last_shift_id && <PrintClosing id={last_shift_id} label={text.lastClosing} />}
        </CountForm>
      )}
    </Dialog>
  );
}

function Movements({ shift: { id, opened_at, opening_float }, zone }: { shift: Shift; zone: string }) {
  const { data, problem } = useLoad(() => call('get', '/v1/shifts/{id}', { path: { id } }));
  if (!data) return <Pending problem={problem} />;
  const rows = [
    { at: opened_at, label: books.columns.opening_float, amount: opening_float },
    ...data.cash_movements.map(({ at, kind, note, amount }) => ({
      at,
      label: dotted([paper.closing[kind], note]),
      amount,
    })),
  ];
  return (
    <ul class="entries" tabIndex={0}>
      {rows.map(({ at, label, amount }, index) => (
        <li key={index}>
          <p>
            <span>{dotted([clockTime(localTime(zone, at)), label])}</span> <b>{money(amount)}</b>
          </p>
        </li>
      ))}
    </ul>
  );
}

function MoveCash({ shift: { id, opening_float }, kind, onClose }: { shift: Shift; kind: Kind; onClose: () => void }) {
  const { currency } = opening_float;
  const [note, setNote] = useState('');
  const [doubted, setDoubted] = useState<number>();
  const record = async (amount: number, check_drawer: boolean) => {
    const body = { kind, amount, note: note.trim() || undefined };
    await once(`cash.${id}`, body, key =>
      call('post', '/v1/shifts/{id}/cash-movements', { path: { id }, body: { ...body, check_drawer }, key }),
    );
    onClose();
  };
  const send = (amount: number) =>
    record(amount, true).catch((error: unknown) => {
      if (!(error instanceof Problem && error.code === 'more-than-in-drawer')) throw error;
      setDoubted(amount);
    });
  return (
    <>
      <Dialog title={text.move[kind]} onClose={onClose}>
        <CountForm
          label={books.columns.amount}
          currency={currency}
          action={text.move[kind]}
          send={send}
          keypad={<Keypad currency={currency} />}
        >
          <Field label={text.note} name="note" value={note} onText={setNote} maxLength={200} />
        </CountForm>
      </Dialog>
      {doubted !== undefined && (
        <Confirm
          title={text.moreThanInDrawer}
          action={text.takeAnyway}
          onConfirm={() => record(doubted, false)}
          onClose={() => setDoubted(undefined)}
        >
          {text.checkAmount(money({ amount: doubted, currency }))}
        </Confirm>
      )}
    </>
  );
}
