// Answers a person's request for their data, or for erasure.

import { useState } from 'preact/hooks';

import { call } from '../../api/client.ts';
import { useConfirmed } from '../../customer/account/confirmation.tsx';
import { saveFile } from '../../customer/reservation/save-file.ts';
import { people as text } from '../../text/people.ts';
import { Dialog } from '../../ui/dialog.tsx';
import { toast } from '../../ui/toast.tsx';
import { TextField } from '../frame/fields.tsx';
import { Form, invalid } from '../frame/form.tsx';
import { Cancel, OwnPassword } from '../team/parts.tsx';

export type PersonTask = 'export' | 'erase';

const WORDS: Record<string, string> = { 'person-is-staff': text.isStaff, 'region-unavailable': text.incomplete };

export function PersonDialog({
  task,
  onErased,
  onClose,
}: {
  task: PersonTask;
  onErased: () => void;
  onClose: () => void;
}) {
  const [email, setEmail] = useState('');
  const form = useConfirmed(async proof => {
    const body = { email, ...proof };
    if (task === 'export') {
      const data = await call('post', '/v1/people/export', { body });
      if (!data.account && !data.guests.length && !data.invitations.length) throw invalid('email', text.unknown);
      saveFile(new Blob([JSON.stringify(data, null, 2)], { type: 'application/json' }), 'personal-data.json');
    } else {
      const { accounts, guests, invitations } = await call('post', '/v1/people/erase', { body });
      if (accounts + guests + invitations === 0) throw invalid('email', text.unknown);
      toast(text.erased(accounts, guests, invitations));
      onErased();
    }
    onClose();
  });
  return (
    <Dialog title={text[task].title} onClose={onClose}>
      <Form
        form={form}
        submit={text[task].action}
        explain={({ code }) => WORDS[code]}
        actions={<Cancel onClose={onClose} />}
      >
        <p class="field">{text[task].hint}</p>
        {/* The type `email` would refuse an address with accents, which customers can have. */}
        <TextField
          label={text.email}
          name="email"
          inputMode="email"
          autocomplete="off"
          value={email}
          onChange={setEmail}
          hint={text.identify}
          maxLength={254}
          required
        />
        <OwnPassword of={form} />
        <p class="field soft">{text.counter}</p>
      </Form>
    </Dialog>
  );
}
