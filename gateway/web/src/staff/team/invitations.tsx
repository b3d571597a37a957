import { useEffect, useState } from 'preact/hooks';

import { call } from '../../api/client.ts';
import { Problem } from '../../api/problem.ts';
import type { components } from '../../api/schema.d.ts';
import { useConfirmed } from '../../customer/account/confirmation.tsx';
import { language as pageLanguage, languages } from '../../text/language.ts';
import { team } from '../../text/team.ts';
import { Dialog } from '../../ui/dialog.tsx';
import type { Loaded } from '../../ui/hooks.ts';
import { instant } from '../../ui/time.ts';
import { toast } from '../../ui/toast.tsx';
import { SelectField, TextField } from '../frame/fields.tsx';
import { Confirm, Form, invalid } from '../frame/form.tsx';
import { staffProblem } from '../frame/note.tsx';
import { Table } from '../frame/table.tsx';
import type { Directory } from './directory.ts';
import { ACTIONS, Cancel, OwnPassword, RowButton } from './parts.tsx';
import { explain, firstGrant, type Offer, RoleList, RolesField } from './roles.tsx';

export type Invitation = components['schemas']['Invitation'];

const text = team.invitations;
/** How often the list is read again while a mail waits. */
const POLL_MS = 3000;

interface InviteProps {
  company: string;
  offer: Offer;
  onSent: () => void;
  onClose: () => void;
}

export function Invite({ company, offer, onSent, onClose }: InviteProps) {
  const [email, setEmail] = useState('');
  const [roles, setRoles] = useState([firstGrant(offer)]);
  const [language, setLanguage] = useState<string>(pageLanguage);
  const form = useConfirmed(async proof => {
    const request = { path: { id: company }, body: { email: email.trim(), roles, language, ...proof } };
    const sent = await call('post', '/v1/companies/{id}/invitations', request).catch((error: unknown) => {
      const code = error instanceof Problem && error.code;
      if (code === 'already-in-team') throw invalid('email', text.isMember);
      throw code === 'already-invited' ? invalid('email', text.isInvited) : error;
    });
    onSent();
    toast(text.sent(sent.email));
    onClose();
  });
  return (
    <Dialog title={text.invite} onClose={onClose}>
      <Form form={form} submit={text.send} explain={explain} actions={<Cancel onClose={onClose} />}>
        <TextField
          name="email"
          value={email}
          onChange={setEmail}
          label={team.email}
          type="email"
          hint={text.hint}
          autocomplete="off"
          required
          maxLength={254}
        />
        <RolesField name="roles" value={roles} onChange={setRoles} offer={offer} />
        <SelectField
          name="language"
          value={language}
          onChange={setLanguage}
          label={text.language}
          options={Object.entries(languages)}
        />
        <OwnPassword of={form} />
      </Form>
    </Dialog>
  );
}

export function Invitations({ list, directory }: { list: Loaded<Invitation[]>; directory: Directory }) {
  const [withdrawn, setWithdrawn] = useState<Invitation>();
  const isWaiting = list.data?.some(({ delivery }) => delivery === 'waiting');
  useEffect(() => {
    const timer = isWaiting ? setInterval(() => void list.reload(), POLL_MS) : undefined;
    return () => clearInterval(timer);
  }, [isWaiting]);
  const replace = (sent: Invitation) => list.update(all => all.map(one => (one.id === sent.id ? sent : one)));
  const withdraw = async ({ id, company_id }: Invitation) => {
    await call('delete', '/v1/companies/{id}/invitations/{invitation}', { path: { id: company_id, invitation: id } });
    list.update(all => all.filter(one => one.id !== id));
  };
  return (
    <section class="panel people">
      <h2>{text.title}</h2>
      <Table label={text.title} heads={[team.email, team.roles.title, team.status, ACTIONS]}>
        {list.data?.map(one => (
          <Row
            key={one.id}
            invitation={one}
            directory={directory}
            onSent={replace}
            onWithdraw={() => setWithdrawn(one)}
          />
        ))}
      </Table>
      {withdrawn && (
        <Confirm
          title={text.withdrawTitle(withdrawn.email)}
          action={text.withdraw}
          onConfirm={() => withdraw(withdrawn)}
          onClose={() => setWithdrawn(undefined)}
        >
          {text.withdrawHint}
        </Confirm>
      )}
    </section>
  );
}

interface RowProps {
  invitation: Invitation;
  directory: Directory;
  onSent: (invitation: Invitation) => void;
  onWithdraw: () => void;
}

function Row({ invitation, directory, onSent, onWithdraw }: RowProps) {
  const { id, company_id, email, roles, status, delivery, invited_by_name, expires_at } = invitation;
  const [isDismissed, setDismissed] = useState(false);
  const form = useConfirmed(async body => {
    setDismissed(false);
    const path = { id: company_id, invitation: id };
    onSent(await call('post', '/v1/companies/{id}/invitations/{invitation}/resend', { path, body }));
    toast(text.sent(email));
  });
  const { busy, problem, run, isRequired } = form;
  const dismiss = () => {
    setDismissed(true);
    form.setPassword('');
  };
  const state = status === 'open' ? delivery : status;
  return (
    <tr>
      <td>
        <strong>{email}</strong>
        {invited_by_name && <small>{text.by(invited_by_name)}</small>}
      </td>
      <td>
        <RoleList grants={roles} directory={directory} />
      </td>
      <td>
        <span class={`badge ${state === 'sent' ? 'good' : state === 'waiting' ? '' : 'warn'}`}>
          {text.states[state]}
        </span>
        {status === 'open' && <small>{text.until(instant(expires_at))}</small>}
        {isRequired && !isDismissed && (
          <Dialog title={text.resend} onClose={dismiss}>
            <Form form={form} submit={text.send} explain={explain} actions={<Cancel onClose={dismiss} />}>
              <OwnPassword of={form} />
            </Form>
          </Dialog>
        )}
        {problem && !isRequired && (
          <p class="error" role="alert">
            {explain(problem) ?? staffProblem(problem)}
          </p>
        )}
      </td>
      <td class="row-actions">
        <RowButton of={email} busy={busy} onClick={() => run()}>
          {text.resend}
        </RowButton>
        <RowButton of={email} danger onClick={onWithdraw}>
          {text.withdraw}
        </RowButton>
      </td>
    </tr>
  );
}
