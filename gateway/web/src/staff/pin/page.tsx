// The employee's own PIN for the tills of the chosen cinema.

import { call } from '../../api/client.ts';
import { Problem } from '../../api/problem.ts';
import { visitor } from '../../api/session.ts';
import { devices } from '../../text/devices.ts';
import { staff } from '../../text/staff.ts';
import { Button } from '../../ui/button.tsx';
import { useLoad, useSubmit } from '../../ui/hooks.ts';
import { instant } from '../../ui/time.ts';
import { toast } from '../../ui/toast.tsx';
import { TextField } from '../frame/fields.tsx';
import { Form, invalid, useForm } from '../frame/form.tsx';
import { Note } from '../frame/note.tsx';
import { mountStaff } from '../frame/staff-page.tsx';
import { PageHead } from '../frame/table.tsx';

const text = devices.own;
const EMPTY = { pin: '', again: '' };
const DIGITS = { type: 'password', inputMode: 'numeric', autocomplete: 'one-time-code', required: true } as const;

mountStaff(staff.pages.pin, function OwnPin({ cinema: { id, name } }) {
  const pins = useLoad(() => call('get', '/v1/cinemas/{id}/pins', { path: { id } }));
  const own = pins.data?.items.find(({ user_id }) => user_id === visitor.value?.id);
  const form = useForm(EMPTY, async ({ pin, again }) => {
    if (pin !== again) throw invalid('again', text.differs);
    await call('put', '/v1/cinemas/{id}/pin', { path: { id }, body: { pin } }).catch((error: unknown) => {
      throw error instanceof Problem && error.errors.length ? invalid('pin', text.refused) : error;
    });
    form.setAll(EMPTY);
    toast(staff.form.saved);
    await pins.reload();
  });
  const removal = useSubmit(async () => {
    await call('delete', '/v1/cinemas/{id}/pins/{user}', { path: { id, user: own!.user_id } });
    await pins.reload();
  });
  const remove = own && (
    <Button busy={removal.busy} onClick={() => void removal.run()}>
      {devices.remove}
    </Button>
  );
  return (
    <>
      <PageHead title={staff.pages.pin} lead={text.lead(name)} />
      <section class="panel form-page">
        <p class="field" role="status">
          {pins.data && (own?.ended ? text.ended : own ? text.since(instant(own.set_at)) : text.none)}
        </p>
        <Form form={form} actions={remove}>
          <TextField label={text.pin} hint={text.rule} {...DIGITS} {...form.field('pin')} />
          <TextField label={text.again} {...DIGITS} {...form.field('again')} />
        </Form>
        <Note problem={removal.problem ?? pins.problem} />
      </section>
    </>
  );
});
