import { useState } from 'preact/hooks';

import { call } from '../../api/client.ts';
import { useConfirmed } from '../../customer/account/confirmation.tsx';
import { team } from '../../text/team.ts';
import { Dialog } from '../../ui/dialog.tsx';
import { TextField } from '../frame/fields.tsx';
import { Form } from '../frame/form.tsx';
import { Secret } from '../frame/secret.tsx';
import { Cancel, OwnPassword } from '../team/parts.tsx';
import { explain, firstGrant, type Offer, RolesField } from '../team/roles.tsx';

const text = team.keys;

export function NewKey({ offer, onCreated, onClose }: { offer: Offer; onCreated: () => void; onClose: () => void }) {
  const [name, setName] = useState('');
  const [roles, setRoles] = useState([firstGrant(offer)]);
  const [lastDay, setLastDay] = useState('');
  const [secret, setSecret] = useState<string>();
  const form = useConfirmed(async proof => {
    const expires_at = lastDay ? new Date(`${lastDay}T23:59:59`).toISOString() : null;
    const { key } = await call('post', '/v1/auth/api-keys', { body: { name, roles, expires_at, ...proof } });
    setSecret(key);
    onCreated();
  });
  return (
    <Dialog title={secret ? text.created : text.create} onClose={onClose}>
      {secret ? (
        <Secret label={text.secret} hint={text.once} secret={secret} onClose={onClose} />
      ) : (
        <Form form={form} submit={text.create} explain={explain} actions={<Cancel onClose={onClose} />}>
          <TextField
            label={team.name}
            name="name"
            value={name}
            onChange={setName}
            hint={text.nameHint}
            required
            maxLength={100}
          />
          <RolesField offer={offer} name="roles" value={roles} onChange={setRoles} />
          <TextField
            label={text.lastDay}
            name="expires_at"
            type="date"
            max="2999-12-31"
            value={lastDay}
            onChange={setLastDay}
            hint={text.lastDayHint}
          />
          <OwnPassword of={form} />
        </Form>
      )}
    </Dialog>
  );
}
