import { useState } from 'preact/hooks';

import { call } from '../../api/client.ts';
import { allPages } from '../../api/pages.ts';
import { visitor } from '../../api/session.ts';
import { staff } from '../../text/staff.ts';
import { team } from '../../text/team.ts';
import { useLoad } from '../../ui/hooks.ts';
import { toast } from '../../ui/toast.tsx';
import { Loaded, Table } from '../frame/table.tsx';
import type { Company } from './directory.ts';
import { ACTIONS, Factor, ResetFactor, RolesDialog, RowButton } from './parts.tsx';
import { RemoveMember } from './remove-member.tsx';
import { type Offer, RoleList } from './roles.tsx';

const text = team.members;

export function Members({ company, offer }: { company: Company; offer: Offer }) {
  const { id } = company;
  const members = useLoad(() =>
    allPages(cursor => call('get', '/v1/companies/{id}/team', { path: { id }, query: { limit: 200, cursor } })),
  );
  const [task, setTask] = useState<{ kind: 'roles' | 'remove' | 'reset'; user: string }>();
  const chosen = members.data?.find(member => member.id === task?.user);
  const path = { id, user: task?.user ?? '' };
  const close = () => setTask(undefined);
  return (
    <section class="panel people">
      <h2>{text.title}</h2>
      <Loaded of={members}>
        {list =>
          list.length ? (
            <Table label={text.title} heads={[team.name, team.roles.title, text.factor, ACTIONS]}>
              {list.map(({ id: user, name, email, roles, second_factor, disabled }) => (
                <tr key={user}>
                  <td>
                    <strong>{name}</strong> {user === visitor.value?.id && <span class="badge off">{text.you}</span>}
                    {disabled && <span class="badge warn">{team.users.disabled}</span>}
                    <small>{email}</small>
                  </td>
                  <td>
                    <RoleList grants={roles} directory={offer.directory} />
                  </td>
                  <td>
                    <Factor
                      name={name}
                      isOn={second_factor}
                      isRequired={company.requires_second_factor}
                      onReset={user === visitor.value?.id ? undefined : () => setTask({ kind: 'reset', user })}
                    />
                  </td>
                  <td class="row-actions">
                    <RowButton of={name} onClick={() => setTask({ kind: 'roles', user })}>
                      {team.roles.title}
                    </RowButton>
                    <RowButton of={name} danger onClick={() => setTask({ kind: 'remove', user })}>
                      {staff.form.remove}
                    </RowButton>
                  </td>
                </tr>
              ))}
            </Table>
          ) : (
            <p class="soft">{text.none}</p>
          )
        }
      </Loaded>
      {chosen && task?.kind === 'roles' && (
        <RolesDialog
          person={chosen}
          offer={offer}
          field="roles"
          save={async (roles, headers, proof) => {
            const saved = await call('put', '/v1/companies/{id}/team/{user}', {
              path,
              body: { roles, ...proof },
              headers,
            });
            members.update(list => list.map(member => (member.id === saved.id ? saved : member)));
          }}
          onReload={members.reload}
          onClose={close}
        />
      )}
      {chosen && task?.kind === 'remove' && (
        <RemoveMember
          company={id}
          member={chosen}
          onClose={isRemoved => {
            close();
            if (!isRemoved) return;
            members.update(list => list.filter(member => member.id !== chosen.id));
            toast(text.removed);
          }}
        />
      )}
      {chosen && task?.kind === 'reset' && (
        <ResetFactor
          name={chosen.name}
          reset={async body => {
            await call('post', '/v1/companies/{id}/team/{user}/second-factor/reset', { path, body });
            await members.reload();
          }}
          onClose={close}
        />
      )}
    </section>
  );
}
