// Adding an endpoint, editing it, and changing its secret.

import type { ComponentChildren } from 'preact';
import { useState } from 'preact/hooks';

import { call } from '../../api/client.ts';
import type { Problem } from '../../api/problem.ts';
import type { Cinema } from '../../api/types.ts';
import { staff } from '../../text/staff.ts';
import { team } from '../../text/team.ts';
import { webhooks as text } from '../../text/webhooks.ts';
import { Dialog } from '../../ui/dialog.tsx';
import { CheckField, ChecksField, SelectField, TextField } from '../frame/fields.tsx';
import { Form, invalid, useForm } from '../frame/form.tsx';
import { Secret } from '../frame/secret.tsx';
import { managesCompany } from '../frame/workplace.ts';
import { Cancel } from '../team/parts.tsx';
import { pageOf } from './facts.tsx';
import type { Endpoint, EventType } from './words.ts';

interface Settings {
  url: string;
  description: string;
  event_types: EventType[];
}

const explain = ({ code }: Problem) => (code === 'too-many-endpoints' ? text.tooMany : undefined);

interface FormProps {
  initial: Pick<Endpoint, keyof Settings>;
  submit: string;
  save: (settings: Settings) => Promise<void>;
  onClose: () => void;
  children?: ComponentChildren;
}

function SettingsForm({ initial, submit, save, onClose, children }: FormProps) {
  const types = initial.event_types;
  const form = useForm({ ...initial, types, isAll: !types.length }, async ({ url, description, types, isAll }) => {
    // To the API an empty list means all.
    if (!isAll && !types.length) throw invalid('event_types', text.chooseEvent);
    await save({ url, description: description.trim(), event_types: isAll ? [] : (types as EventType[]) });
  });
  return (
    <Form
      form={form}
      class="hook-form wide-dialog"
      submit={submit}
      explain={explain}
      actions={<Cancel onClose={onClose} />}
    >
      <TextField {...form.field('url')} label={text.url} type="url" hint={text.urlHint} required maxLength={1024} />
      <TextField {...form.field('description')} label={team.name} hint={text.nameHint} maxLength={200} />
      {children}
      <CheckField {...form.field('isAll')} label={text.allEvents} hint={text.allEventsHint} />
      {!form.values.isAll && (
        <ChecksField
          {...form.field('types')}
          name="event_types"
          label={text.events}
          options={Object.entries(text.types)}
        />
      )}
    </Form>
  );
}

const SecretDialog = (props: { secret: string; onClose: () => void }) => (
  <Dialog title={text.secret.title} onClose={props.onClose}>
    <Secret label={text.secret.label} hint={text.secret.once} {...props} />
  </Dialog>
);

export function AddEndpoint({ cinema, onClose }: { cinema: Cinema; onClose: () => void }) {
  const [place, setPlace] = useState(cinema.id);
  const [added, setAdded] = useState<Endpoint & { secret: string }>();
  if (added) return <SecretDialog secret={added.secret} onClose={() => location.replace(pageOf(added))} />;
  const save = async (settings: Settings) => {
    const body = { ...settings, company_id: cinema.company_id, ...(place && { cinema_id: place }) };
    setAdded(await call('post', '/v1/webhook-endpoints', { body }));
  };
  return (
    <Dialog title={text.add} onClose={onClose}>
      <SettingsForm
        initial={{ url: '', description: '', event_types: [] }}
        submit={text.addShort}
        save={save}
        onClose={onClose}
      >
        {managesCompany(cinema.company_id) && (
          <SelectField
            label={text.place}
            name="cinema_id"
            value={place}
            onChange={setPlace}
            options={[
              [cinema.id, cinema.name],
              ['', text.allCinemas],
            ]}
          />
        )}
      </SettingsForm>
    </Dialog>
  );
}

interface ChangeProps {
  endpoint: Endpoint;
  onChanged: (endpoint: Endpoint) => void;
  onClose: () => void;
}

export function EditEndpoint({ endpoint, onChanged, onClose }: ChangeProps) {
  const save = async (body: Settings) => {
    onChanged(await call('patch', '/v1/webhook-endpoints/{id}', { path: { id: endpoint.id }, body }));
    onClose();
  };
  return (
    <Dialog title={text.edit} onClose={onClose}>
      <SettingsForm initial={endpoint} submit={staff.form.save} save={save} onClose={onClose} />
    </Dialog>
  );
}

const KEEP_SECS = { day: 86_400, week: 604_800, never: 0 };

export function ChangeSecret({ endpoint: { id }, onChanged, onClose }: ChangeProps) {
  const [secret, setSecret] = useState<string>();
  const form = useForm<{ keep: keyof typeof KEEP_SECS }>({ keep: 'day' }, async ({ keep }) => {
    const body = { keep_old_secs: KEEP_SECS[keep] };
    const { secret, ...changed } = await call('post', '/v1/webhook-endpoints/{id}/secret', { path: { id }, body });
    setSecret(secret);
    onChanged(changed);
  });
  if (secret) return <SecretDialog secret={secret} onClose={onClose} />;
  return (
    <Dialog title={text.secret.change} onClose={onClose}>
      <Form form={form} submit={text.secret.change} actions={<Cancel onClose={onClose} />}>
        <SelectField
          {...form.field('keep')}
          label={text.secret.keep}
          hint={text.secret.keepHint}
          options={Object.entries(text.secret.periods)}
        />
      </Form>
    </Dialog>
  );
}
