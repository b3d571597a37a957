// What applies at all tills of a cinema.

import { useState } from 'preact/hooks';

import { call } from '../../api/client.ts';
import { Problem } from '../../api/problem.ts';
import { books } from '../../text/books.ts';
import { setUp as text } from '../../text/set-up.ts';
import { staff } from '../../text/staff.ts';
import { toast } from '../../ui/toast.tsx';
import { parseAmount, plainAmount } from '../frame/amounts.ts';
import { NumberField, SelectField, TextField } from '../frame/fields.tsx';
import { Form, invalid, useForm } from '../frame/form.tsx';

export const readTill = (id: string) => call('get', '/v1/cinemas/{id}/till', { path: { id } });
type Till = Awaited<ReturnType<typeof readTill>>;

const settingsOf = ({ cash, max_gift_card, lock_after_min }: Till) => ({
  cash,
  max_gift_card: max_gift_card.amount,
  lock_after_min,
});
const valuesOf = (till: Till) => ({
  ...settingsOf(till),
  max_gift_card: plainAmount(till.max_gift_card),
  lock_after_min: till.lock_after_min as number | undefined,
});

export function TillForm({ cinema, first }: { cinema: string; first: Till }) {
  const [saved, setSaved] = useState(first);
  const form = useForm(valuesOf(first), async values => {
    const body = { ...values, max_gift_card: parseAmount(values.max_gift_card, saved.currency) };
    if (body.max_gift_card === undefined) throw invalid('max_gift_card', text.noAmount);
    // The till has no version.
    const present = JSON.stringify(settingsOf(await readTill(cinema)));
    if (![settingsOf(saved), body].some(known => JSON.stringify(known) === present)) {
      throw new Problem(412, { code: 'precondition-failed' });
    }
    setSaved(await call('put', '/v1/cinemas/{id}/till', { path: { id: cinema }, body }));
    toast(staff.form.saved);
  });
  const reload = async () => {
    const present = await readTill(cinema);
    setSaved(present);
    form.setAll(valuesOf(present));
  };
  return (
    <Form form={form} submit={text.saveTill} onReload={reload}>
      <SelectField
        label={books.cashMode}
        hint={text.tillHint}
        {...form.field('cash')}
        options={Object.entries(books.cashModes)}
      />
      <TextField
        label={`${text.cardLimit} (${saved.currency})`}
        hint={text.cardLimitHint}
        {...form.field('max_gift_card')}
        inputMode="decimal"
        maxLength={16}
        required
      />
      <NumberField
        label={text.lockAfter}
        hint={text.lockAfterHint}
        {...form.field('lock_after_min')}
        min={0}
        max={240}
        unit={text.minutes}
        required
      />
      <p class="notice">{text.notCertified}</p>
    </Form>
  );
}
