// Adds a device, and shows its code, which cannot be read again.

import { useState } from 'preact/hooks';

import { call } from '../../api/client.ts';
import { devices as text } from '../../text/devices.ts';
import { Button } from '../../ui/button.tsx';
import { Dialog } from '../../ui/dialog.tsx';
import { SelectField, TextField } from '../frame/fields.tsx';
import { Form, useForm } from '../frame/form.tsx';
import type { Job } from '../station/device.ts';
import { Cancel } from '../team/parts.tsx';

export function NewDevice({ cinema, onClose }: { cinema: string; onClose: () => void }) {
  const [code, setCode] = useState<string>();
  const form = useForm<{ name: string; job: Job }>({ name: '', job: 'till' }, async body => {
    setCode((await call('post', '/v1/cinemas/{id}/devices', { path: { id: cinema }, body })).code);
  });
  return (
    <Dialog key={code} title={code ? form.values.name : text.add} onClose={onClose}>
      {code ? (
        <>
          <p>{text.enterAt(`${location.host}/staff/enrol`)}</p>
          <p class="enrolment-code">{code}</p>
          <p class="soft">{text.codeHint}</p>
          <p class="actions">
            <Button primary onClick={onClose}>
              {text.done}
            </Button>
          </p>
        </>
      ) : (
        <Form form={form} submit={text.createCode} actions={<Cancel onClose={onClose} />}>
          <TextField label={text.name} {...form.field('name')} required maxLength={60} />
          <SelectField
            label={text.job}
            hint={text.jobHints[form.values.job]}
            {...form.field('job')}
            options={Object.entries(text.jobs)}
          />
        </Form>
      )}
    </Dialog>
  );
}
