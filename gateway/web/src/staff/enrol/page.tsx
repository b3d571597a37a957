// Makes this browser a till or a scanner, with the code that a manager has created.

import { call } from '../../api/client.ts';
import { replaceSession, signOut, visitor } from '../../api/session.ts';
import { devices } from '../../text/devices.ts';
import { station } from '../../text/station.ts';
import { mountWithoutSession, setTitle } from '../../ui/mount.tsx';
import { TextField } from '../frame/fields.tsx';
import { Form, useForm } from '../frame/form.tsx';
import { device, pageOf, session } from '../station/device.ts';

const text = devices.enrol;
const present = device.value;

async function enrol(body: { code: string }): Promise<void> {
  const enrolled = await call('post', '/v1/devices/enrol', { body });
  session.set(undefined);
  device.set(enrolled);
  // Browsers delete other storage when space runs short.
  void navigator.storage?.persist();
  // A manager's session must not stay open at a shared device.
  if (visitor.value) await signOut().catch(() => undefined);
  location.assign(pageOf(enrolled.job));
}

function Enrol() {
  const form = useForm({ code: '' }, enrol);
  return (
    <article class="narrow">
      <h1>{station.enrol}</h1>
      {present && (
        <p class="notice">
          {text.already(present.name)} <a href={pageOf(present.job)}>{station.open[present.job]}</a>
        </p>
      )}
      <p>{text.lead}</p>
      <Form
        form={form}
        submit={text.action}
        explain={({ code }) => (code === 'unknown-enrolment-code' ? text.unknown : undefined)}
      >
        <TextField
          label={text.code}
          hint={visitor.value && text.signsOut}
          {...form.field('code')}
          required
          maxLength={32}
          autocomplete="off"
          spellcheck={false}
        />
      </Form>
    </article>
  );
}

// The code is enough, and renewing a session would need `global`.
replaceSession(() => Promise.resolve(undefined));
setTitle(station.enrol);
mountWithoutSession(Enrol);
