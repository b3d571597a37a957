// The schedules by which distributors get their return by mail.

import { useState } from 'preact/hooks';

import { once } from '../../api/attempt.ts';
import { call } from '../../api/client.ts';
import { now } from '../../api/clock.ts';
import type { Cinema } from '../../api/types.ts';
import { creators } from '../../text/creators.ts';
import { reports } from '../../text/reports.ts';
import { returns as text } from '../../text/returns.ts';
import { staff } from '../../text/staff.ts';
import { Button } from '../../ui/button.tsx';
import { Dialog } from '../../ui/dialog.tsx';
import { useLoad } from '../../ui/hooks.ts';
import { toast } from '../../ui/toast.tsx';
import { addDays } from '../frame/days.ts';
import { TextField } from '../frame/fields.tsx';
import { Confirm, Form, invalid, useForm } from '../frame/form.tsx';
import { Note } from '../frame/note.tsx';
import { Table } from '../frame/table.tsx';
import { daysOf } from './periods.ts';
import { ReturnForm } from './return-form.tsx';
import type { ReturnSchedule } from './types.ts';
import { daysText, dayText, weekdayName } from './words.ts';

/** Another region sends a return after a quarter of an hour. */
const LATE_MS = 3_600_000;

export function Returns({ cinema, today }: { cinema: Cinema; today: string }) {
  const path = { id: cinema.id };
  const list = useLoad(async () => (await call('get', '/v1/cinemas/{id}/return-schedules', { path })).items);
  const [open, setOpen] = useState<{ dialog: 'form' | 'send' | 'delete'; id?: string }>();
  const chosen = list.data?.find(({ id }) => id === open?.id);
  const close = () => setOpen(undefined);
  const saved = (schedule: ReturnSchedule) => {
    list.update(all => [...all.filter(({ id }) => id !== schedule.id), schedule]);
    toast(staff.form.saved);
    close();
  };
  const remove = async (schedule: string) => {
    await call('delete', '/v1/cinemas/{id}/return-schedules/{schedule}', { path: { ...path, schedule } });
    list.update(all => all.filter(({ id }) => id !== schedule));
  };
  const actions = [
    ['send', text.sendNow],
    ['form', staff.form.edit],
    ['delete', text.delete],
  ] as const;
  return (
    <section class="takings returns" id="returns">
      <header class="section-head">
        <h2>{text.title}</h2>
        <Button onClick={() => setOpen({ dialog: 'form' })}>{text.add}</Button>
      </header>
      <p class="hint">{text.lead}</p>
      <Note problem={list.problem} />
      {list.data?.some(({ paused }) => paused) && <p class="notice">{text.pausedHint}</p>}
      {!!list.data?.length && (
        <Table
          label={text.schedules}
          heads={[text.distributor, text.sentOn, text.next, { text: text.actions, hidden: true }]}
        >
          {list.data
            .toSorted((a, b) => a.distributor.localeCompare(b.distributor))
            .map(({ id, distributor, recipients, created_by_name, weekdays, next, next_at, last_sent, paused }) => (
              <tr key={id}>
                <th scope="row">
                  {distributor}
                  <p class="soft">{recipients.join(', ')}</p>
                  {created_by_name && <p class="soft">{creators.addedBy(created_by_name)}</p>}
                </th>
                <td>{weekdays.length === 7 ? text.daily : weekdays.map(weekdayName).join(', ')}</td>
                <td>
                  {paused ? <span class="badge warn">{text.paused}</span> : dayText(addDays(next.to, 1))}{' '}
                  {!paused && now() - Date.parse(next_at) > LATE_MS && <span class="badge warn">{text.late}</span>}
                  <p class="soft">{last_sent ? text.lastSent(daysText(last_sent)) : text.noneSent}</p>
                </td>
                <td class="row-actions">
                  {actions.map(([dialog, name]) => (
                    <Button
                      key={dialog}
                      class="small"
                      aria-label={`${name}: ${distributor}`}
                      onClick={() => setOpen({ dialog, id })}
                    >
                      {name}
                    </Button>
                  ))}
                </td>
              </tr>
            ))}
        </Table>
      )}
      {open?.dialog === 'form' && (chosen || !open.id) && (
        <ReturnForm
          key={chosen?.version}
          cinema={cinema}
          today={today}
          schedule={chosen}
          onSaved={saved}
          onReload={list.reload}
          onClose={close}
        />
      )}
      {open?.dialog === 'send' && chosen && <SendNow cinema={cinema} today={today} schedule={chosen} onClose={close} />}
      {open?.dialog === 'delete' && chosen && (
        <Confirm title={text.deleteTitle} action={text.delete} onConfirm={() => remove(chosen.id)} onClose={close}>
          {text.deleteWarning(chosen.distributor)}
        </Confirm>
      )}
    </section>
  );
}

interface SendProps {
  cinema: Cinema;
  today: string;
  schedule: ReturnSchedule;
  onClose: () => void;
}

function SendNow({ cinema, today, schedule, onClose }: SendProps) {
  const path = { id: cinema.id, schedule: schedule.id };
  const form = useForm(schedule.last_sent ?? daysOf('last-week', today, cinema.week_starts_on ?? 1), async body => {
    const { films } = await once(`return.${schedule.id}`, body, key =>
      call('post', '/v1/cinemas/{id}/return-schedules/{schedule}/send', { path, body, key }),
    );
    if (!films) throw invalid('from', text.nothingToSend(schedule.distributor));
    toast(text.sent);
    onClose();
  });
  return (
    <Dialog title={text.sendTitle(schedule.distributor)} onClose={onClose}>
      <Form form={form} submit={text.send} explain={({ code }) => (code === 'wrong-state' ? text.noMail : undefined)}>
        <p>{text.goesTo(schedule.recipients.join(', '))}</p>
        <div class="fields">
          <TextField type="date" label={reports.from} required {...form.field('from')} />
          <TextField type="date" label={reports.to} required min={form.values.from} {...form.field('to')} />
        </div>
      </Form>
    </Dialog>
  );
}
