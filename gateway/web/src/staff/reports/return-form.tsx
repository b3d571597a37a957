import { once } from '../../api/attempt.ts';
import { call } from '../../api/client.ts';
import type { Cinema } from '../../api/types.ts';
import { books } from '../../text/books.ts';
import { language, languages } from '../../text/language.ts';
import { returns as text } from '../../text/returns.ts';
import { staff } from '../../text/staff.ts';
import { Button } from '../../ui/button.tsx';
import { Dialog } from '../../ui/dialog.tsx';
import { useLoad } from '../../ui/hooks.ts';
import { addDays } from '../frame/days.ts';
import { ChecksField, SelectField, TextField } from '../frame/fields.tsx';
import { Form, ifMatch, invalid, useForm } from '../frame/form.tsx';
import type { ReturnSchedule } from './types.ts';
import { weekdayName } from './words.ts';

const MAX_RECIPIENTS = 5;
/** The form offers the distributors of the shows within this many days of today. */
const NEARBY_DAYS = 28;

const isSame = (a: string, b: string) => a.trim().localeCompare(b.trim(), 'en', { sensitivity: 'base' }) === 0;
const unique = (names: string[]) => [...new Set(names)].sort();

interface Props {
  cinema: Cinema;
  today: string;
  /** None for a new one. */
  schedule: ReturnSchedule | undefined;
  onSaved: (schedule: ReturnSchedule) => void;
  onReload: () => Promise<void>;
  onClose: () => void;
}

export function ReturnForm({ cinema, today, schedule, onSaved, onReload, onClose }: Props) {
  const path = { id: cinema.id };
  const { data: shows } = useLoad(async () => {
    const query = { from: addDays(today, -NEARBY_DAYS), to: addDays(today, NEARBY_DAYS) };
    return (await call('get', '/v1/cinemas/{id}/reports/occupancy', { path, query })).items;
  });
  const initial = {
    distributor: schedule?.distributor ?? '',
    recipients: schedule?.recipients.join(', ') ?? '',
    weekdays: (schedule?.weekdays ?? [cinema.week_starts_on ?? 1]).map(String),
    language: schedule ? (schedule.language ?? '') : language,
    format: schedule?.format ?? 'csv',
  };
  const form = useForm(initial, async values => {
    const recipients = values.recipients.split(/[\s,;]+/).filter(Boolean);
    if (recipients.length > MAX_RECIPIENTS) throw invalid('recipients', text.tooManyRecipients);
    if (!values.weekdays.length) throw invalid('weekdays', text.noWeekday);
    const body = { ...values, recipients, weekdays: values.weekdays.map(Number), language: values.language || null };
    onSaved(
      schedule
        ? await call('put', '/v1/cinemas/{id}/return-schedules/{schedule}', {
            path: { ...path, schedule: schedule.id },
            body,
            headers: ifMatch(schedule.version),
          })
        : await once('return-schedule', body, key =>
            call('post', '/v1/cinemas/{id}/return-schedules', { path, body, key }),
          ),
    );
  });
  const titlesWhere = (holds: (distributor: string | undefined) => boolean) =>
    unique((shows ?? []).filter(show => holds(show.distributor ?? undefined)).map(({ title }) => title));
  const typed = form.values.distributor;
  const [own, ofNobody] = [titlesWhere(name => !!name && isSame(name, typed)), titlesWhere(name => !name)];
  const films = own.length ? text.films(own.join(', ')) : shows && typed.trim() ? text.noFilms : text.distributorHint;
  return (
    <Dialog title={schedule ? text.editTitle : text.add} onClose={onClose}>
      <Form
        form={form}
        onReload={onReload}
        explain={({ code }) => (code === 'too-many-schedules' ? text.tooManySchedules : undefined)}
        actions={<Button onClick={onClose}>{staff.form.cancel}</Button>}
      >
        <TextField
          label={text.distributor}
          hint={films}
          list="distributors"
          autocomplete="off"
          required
          maxLength={200}
          {...form.field('distributor')}
        />
        <datalist id="distributors">
          {unique((shows ?? []).flatMap(({ distributor }) => distributor ?? [])).map(name => (
            <option key={name} value={name} />
          ))}
        </datalist>
        <TextField
          label={text.recipients}
          hint={text.recipientsHint}
          inputMode="email"
          autocomplete="off"
          autocapitalize="off"
          required
          {...form.field('recipients')}
        />
        <ChecksField
          label={text.sentOn}
          hint={text.weekdaysHint}
          options={[1, 2, 3, 4, 5, 6, 7].map(day => [String(day), weekdayName(day)] as const)}
          {...form.field('weekdays')}
        />
        <div class="fields">
          <SelectField
            label={text.language}
            options={[['', text.usualLanguage], ...Object.entries(languages)]}
            {...form.field('language')}
          />
          <SelectField
            label={text.file}
            options={[
              ['csv', books.csv],
              ['csv_semicolon', books.csv_semicolon],
            ]}
            {...form.field('format')}
          />
        </div>
        {ofNobody.length > 0 && (
          <p class="hint">{text.withoutDistributor(ofNobody.slice(0, 5).join(', '), ofNobody.length - 5)}</p>
        )}
      </Form>
    </Dialog>
  );
}
