// All accounts of the platform, for admins: their roles, disabling them, resetting a second factor, export and erasure.

import { useState } from 'preact/hooks';

import { call } from '../../api/client.ts';
import { visitor } from '../../api/session.ts';
import type { User } from '../../api/types.ts';
import { needsPassword } from '../../customer/account/refusal.ts';
import { people } from '../../text/people.ts';
import { roleName } from '../../text/roles.ts';
import { staff } from '../../text/staff.ts';
import { team } from '../../text/team.ts';
import { Button } from '../../ui/button.tsx';
import { useLoad } from '../../ui/hooks.ts';
import { SelectField, TextField } from '../frame/fields.tsx';
import { Confirm, invalid } from '../frame/form.tsx';
import { mountOffice } from '../frame/staff-page.tsx';
import { Loaded, PageHead, Table } from '../frame/table.tsx';
import { type Directory, loadPlatform, type Platform } from '../team/directory.ts';
import { ACTIONS, Factor, More, type Page, ResetFactor, RolesDialog, RowButton } from '../team/parts.tsx';
import { explain, platformOffer, RoleList } from '../team/roles.tsx';
import { PersonDialog, type PersonTask } from './person.tsx';

const text = team.users;
const title = staff.pages.users;

/** The request for an account's roles has no place for a password. */
function withoutPassword(error: unknown): never {
  throw needsPassword(error) ? invalid('', team.signInAgain) : error;
}

type Task = 'roles' | 'access' | 'reset';

function Users({ platform, erasures }: { platform: Platform; erasures: number }) {
  const [typed, setTyped] = useState('');
  const [filter, setFilter] = useState({ q: '', role: '' });
  const load = (cursor?: string): Promise<Page<User>> =>
    call('get', '/v1/users', {
      query: { q: filter.q || undefined, role: filter.role || undefined, limit: 50, cursor },
    });
  const users = useLoad(() => load(), [filter, erasures]);
  const [task, setTask] = useState<{ kind: Task; id: string }>();
  const chosen = users.data?.items.find(({ id }) => id === task?.id);
  const path = { id: task?.id ?? '' };
  const close = () => setTask(undefined);
  const show = (user: User) =>
    users.update(page => ({ ...page, items: page.items.map(one => (one.id === user.id ? user : one)) }));
  const refresh = async () => show(await call('get', '/v1/users/{id}', { path }));
  const search = (event: Event) => {
    event.preventDefault();
    setFilter({ ...filter, q: typed.trim() });
  };
  return (
    <>
      <form class="filters" onSubmit={search}>
        <TextField
          label={text.search}
          name="q"
          type="search"
          value={typed}
          onChange={setTyped}
          maxLength={200}
          problem={users.problem}
        />
        <SelectField
          label={text.withRole}
          name="role"
          value={filter.role}
          options={[['', text.anyRole], ...platform.roles.map(role => [role, roleName(role)] as const)]}
          onChange={role => setFilter({ q: typed.trim(), role })}
        />
        <Button type="submit">{text.find}</Button>
      </form>
      <Loaded of={users}>
        {({ items }) => (
          <div class="panel people">
            {items.length ? (
              <Table label={title} heads={[team.name, team.roles.title, team.members.factor, ACTIONS]}>
                {items.map(user => (
                  <Row key={user.id} user={user} directory={platform} onTask={kind => setTask({ kind, id: user.id })} />
                ))}
              </Table>
            ) : (
              <p role="status">{text.none}</p>
            )}
            <More of={users} load={load} />
          </div>
        )}
      </Loaded>
      {chosen && task?.kind === 'roles' && (
        <RolesDialog
          person={chosen}
          offer={platformOffer(platform)}
          field=""
          save={async (body, headers) =>
            show(await call('put', '/v1/users/{id}/roles', { path, body, headers }).catch(withoutPassword))
          }
          onReload={refresh}
          onClose={close}
        />
      )}
      {chosen && task?.kind === 'access' && (
        <Confirm
          title={(chosen.disabled ? text.enableTitle : text.disableTitle)(chosen.name)}
          action={chosen.disabled ? text.enable : text.disable}
          explain={explain}
          onConfirm={async () =>
            show(await call('post', chosen.disabled ? '/v1/users/{id}/enable' : '/v1/users/{id}/disable', { path }))
          }
          onClose={close}
        >
          {chosen.disabled ? text.enableHint : text.disableHint}
        </Confirm>
      )}
      {chosen && task?.kind === 'reset' && (
        <ResetFactor
          name={chosen.name}
          reset={body => call('post', '/v1/users/{id}/second-factor/reset', { path, body }).then(refresh)}
          onClose={close}
        />
      )}
    </>
  );
}

function Row({ user, directory, onTask }: { user: User; directory: Directory; onTask: (task: Task) => void }) {
  const { id, name, username, email, guest, disabled } = user;
  return (
    <tr>
      <td>
        <strong>{name}</strong>
        <small>{guest ? email : `${username ?? ''}, ${email ?? ''}`}</small>
        <span class="badges">
          {disabled && <span class="badge warn">{text.disabled}</span>}
          {guest && <span class="badge">{text.guest}</span>}
          {!guest && !user.email_verified && <span class="badge off">{text.unverified}</span>}
        </span>
      </td>
      <td>
        <RoleList grants={user.roles} directory={directory} />
      </td>
      <td>
        <Factor
          name={name}
          isOn={user.second_factor}
          isRequired={!!user.suspended_roles?.length}
          onReset={id === visitor.value?.id ? undefined : () => onTask('reset')}
        />
      </td>
      <td class="row-actions">
        {!guest && (
          <RowButton of={name} onClick={() => onTask('roles')}>
            {team.roles.title}
          </RowButton>
        )}
        <RowButton of={name} danger={!disabled} onClick={() => onTask('access')}>
          {disabled ? text.enable : text.disable}
        </RowButton>
      </td>
    </tr>
  );
}

mountOffice(title, function Accounts({ cinemas }) {
  const loaded = useLoad(() => loadPlatform(cinemas));
  const [task, setTask] = useState<PersonTask>();
  const [erasures, setErasures] = useState(0);
  return (
    <>
      <PageHead title={title} lead={text.lead}>
        <Button onClick={() => setTask('export')}>{people.export.title}</Button>
        <Button onClick={() => setTask('erase')}>{people.erase.title}</Button>
      </PageHead>
      {task && (
        <PersonDialog task={task} onErased={() => setErasures(erasures + 1)} onClose={() => setTask(undefined)} />
      )}
      <Loaded of={loaded}>{platform => <Users platform={platform} erasures={erasures} />}</Loaded>
    </>
  );
});
