// API keys: which of them still work, creating one and revoking one.

import { useState } from 'preact/hooks';

import { call } from '../../api/client.ts';
import type { components } from '../../api/schema.d.ts';
import { staff } from '../../text/staff.ts';
import { team } from '../../text/team.ts';
import { Button } from '../../ui/button.tsx';
import { useLoad } from '../../ui/hooks.ts';
import { instant } from '../../ui/time.ts';
import { AddedBy } from '../frame/added-by.tsx';
import { Confirm } from '../frame/form.tsx';
import { mountOffice } from '../frame/staff-page.tsx';
import { Loaded, PageHead, Table } from '../frame/table.tsx';
import { type Directory, grantName, loadPlatform } from '../team/directory.ts';
import { ACTIONS, More, type Page, RowButton } from '../team/parts.tsx';
import { explain } from '../team/roles.tsx';
import { NewKey } from './new-key.tsx';
import { keyOffer } from './offer.ts';

type Key = components['schemas']['Page_ListedApiKey']['items'][number];

const text = team.keys;
const title = staff.pages.keys;

const load = (cursor?: string): Promise<Page<Key>> =>
  call('get', '/v1/auth/api-keys', { query: { limit: 50, cursor } });

function Row({ apiKey, directory, onRevoke }: { apiKey: Key; directory: Directory; onRevoke: () => void }) {
  const { name, roles, roles_in_force, status, expires_at, last_used_at, last_used_address } = apiKey;
  const state = status === 'active' && roles_in_force.length < roles.length ? 'limited' : status;
  const inForce = roles_in_force.map(grant => JSON.stringify(grant));
  return (
    <tr>
      <td>
        <strong>{name}</strong>
        <AddedBy of={apiKey} />
      </td>
      <td>
        <ul>
          {roles.map(grant => (
            <li key={JSON.stringify(grant)}>
              {inForce.includes(JSON.stringify(grant)) ? (
                grantName(grant, directory)
              ) : (
                <s>{grantName(grant, directory)}</s>
              )}
            </li>
          ))}
        </ul>
      </td>
      <td>
        <span class={state === 'active' ? 'badge good' : 'badge warn'}>{text.states[state]}</span>
        {(state === 'limited' || state === 'suspended') && <small>{text.lostRights}</small>}
        {expires_at && <small>{team.invitations.until(instant(expires_at))}</small>}
      </td>
      <td>
        {last_used_at ? instant(last_used_at) : text.never}
        <small>{last_used_address}</small>
      </td>
      <td class="row-actions">
        <RowButton of={name} danger onClick={onRevoke}>
          {text.revoke}
        </RowButton>
      </td>
    </tr>
  );
}

mountOffice(title, function Keys({ cinemas }) {
  const loaded = useLoad(() => loadPlatform(cinemas));
  const keys = useLoad(() => load());
  const [isCreating, setCreating] = useState(false);
  const [revoked, setRevoked] = useState<Key>();
  if (keys.problem?.status === 403) return <PageHead title={title} lead={text.forManagers} />;
  return (
    <>
      <PageHead title={title} lead={text.lead}>
        {loaded.data && keys.data && (
          <Button primary onClick={() => setCreating(true)}>
            {text.create}
          </Button>
        )}
      </PageHead>
      <Loaded of={loaded}>
        {platform => (
          <Loaded of={keys}>
            {({ items }) =>
              items.length ? (
                <div class="panel people">
                  <Table label={title} heads={[team.name, team.roles.title, team.status, text.lastUsed, ACTIONS]}>
                    {items.map(key => (
                      <Row key={key.id} apiKey={key} directory={platform} onRevoke={() => setRevoked(key)} />
                    ))}
                  </Table>
                  <More of={keys} load={load} />
                </div>
              ) : (
                <p class="blank">{text.none}</p>
              )
            }
          </Loaded>
        )}
      </Loaded>
      {isCreating && loaded.data && (
        <NewKey offer={keyOffer(loaded.data)} onCreated={() => void keys.reload()} onClose={() => setCreating(false)} />
      )}
      {revoked && (
        <Confirm
          title={text.revokeTitle(revoked.name)}
          action={text.revoke}
          explain={explain}
          onConfirm={() => call('delete', '/v1/auth/api-keys/{id}', { path: { id: revoked.id } }).then(keys.reload)}
          onClose={() => setRevoked(undefined)}
        >
          {text.revokeHint}
        </Confirm>
      )}
    </>
  );
});
