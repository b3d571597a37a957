// The forms that issue a gift card and a voucher.

import { useId, useState } from 'preact/hooks';

import { once } from '../../api/attempt.ts';
import { call } from '../../api/client.ts';
import { Problem } from '../../api/problem.ts';
import type { Cinema, GiftCode, Money } from '../../api/types.ts';
import { giftCodes as text } from '../../text/gift-codes.ts';
import { Button } from '../../ui/button.tsx';
import { Field } from '../../ui/field.tsx';
import { useSubmit } from '../../ui/hooks.ts';
import { money } from '../../ui/money.ts';
import { parseAmount } from '../frame/amounts.ts';
import { DateTimeField } from '../frame/date-time-field.tsx';
import { fromField } from '../frame/days.ts';
import { invalid } from '../frame/form.tsx';
import { Note } from '../frame/note.tsx';

interface Props {
  cinema: Cinema;
  onIssued: (issued: GiftCode) => void;
}

function integer(value: number | undefined): number {
  if (value === undefined || !Number.isInteger(value))
    throw new Problem(422, { code: 'no-number', detail: text.noNumber });
  return value;
}

export function IssueCard({ cinema: { id, currency }, onIssued }: Props) {
  const [amount, setAmount] = useState('');
  const [paidWith, setPaidWith] = useState<keyof typeof text.means>('cash');
  const { busy, problem, run } = useSubmit(async () => {
    const body = { amount: integer(parseAmount(amount, currency)), paid_with: paidWith };
    onIssued(
      await once(`gift-card.${id}`, body, key =>
        call('post', '/v1/cinemas/{id}/gift-cards', { path: { id }, body, key }),
      ),
    );
    setAmount('');
  });
  const limit = problem?.members.max_gift_card as Money | undefined;
  return (
    <form class="panel" aria-label={text.card} onSubmit={run}>
      <h2>{text.card}</h2>
      <div class="fields">
        <Field
          label={text.amountIn(currency)}
          name="amount"
          inputMode="decimal"
          required
          value={amount}
          onText={setAmount}
        />
        <Choice label={text.paidWith} options={text.means} value={paidWith} onValue={setPaidWith} />
      </div>
      <Note problem={limit ? invalid('amount', text.limit(money(limit))) : problem} />
      <Button type="submit" primary busy={busy}>
        {text.issueCard}
      </Button>
    </form>
  );
}

export function IssueVoucher({ cinema: { id, currency, time_zone }, onIssued }: Props) {
  const [type, setType] = useState<keyof typeof text.discounts>('percent');
  const [value, setValue] = useState('');
  const [uses, setUses] = useState('1');
  const [from, setFrom] = useState('');
  const [until, setUntil] = useState('');
  const { busy, problem, run } = useSubmit(async () => {
    const body = {
      discount: { type, value: integer(type === 'percent' ? Number(value) : parseAmount(value, currency)) },
      uses: integer(Number(uses)),
      valid_from: from ? fromField(time_zone, from) : null,
      valid_until: until ? fromField(time_zone, until) : null,
    };
    onIssued(
      await once(`voucher.${id}`, body, key => call('post', '/v1/cinemas/{id}/vouchers', { path: { id }, body, key })),
    );
  });
  const unit = type === 'percent' ? text.discounts.percent : text.amountIn(currency);
  return (
    <form class="panel" aria-label={text.voucher} onSubmit={run}>
      <h2>{text.voucher}</h2>
      <div class="fields">
        <Choice label={text.discount} options={text.discounts} value={type} onValue={setType} />
        <Field label={unit} name="value" inputMode="decimal" required value={value} onText={setValue} />
        <Field label={text.uses} name="uses" inputMode="numeric" required value={uses} onText={setUses} />
      </div>
      <div class="fields">
        <DateTimeField label={text.validFrom} value={from} onValue={setFrom} />
        <DateTimeField label={text.validUntil} value={until} onValue={setUntil} />
      </div>
      <Note problem={problem} />
      <Button type="submit" primary busy={busy}>
        {text.issueVoucher}
      </Button>
    </form>
  );
}

interface ChoiceProps<T extends string> {
  label: string;
  options: Record<T, string>;
  value: T;
  onValue: (value: NoInfer<T>) => void;
}

function Choice<T extends string>({ label, options, value, onValue }: ChoiceProps<T>) {
  const id = useId();
  return (
    <div class="field">
      <label for={id}>{label}</label>
      <select id={id} value={value} onChange={event => onValue(event.currentTarget.value as T)}>
        {Object.entries<string>(options).map(([name, words]) => (
          <option key={name} value={name}>
            {words}
          </option>
        ))}
      </select>
    </div>
  );
}
