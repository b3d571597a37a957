// Who has a PIN for the cinema's tills.

import { useState } from 'preact/hooks';

import { call } from '../../api/client.ts';
import { devices as text } from '../../text/devices.ts';
import { staff } from '../../text/staff.ts';
import { useLoad } from '../../ui/hooks.ts';
import { instant } from '../../ui/time.ts';
import { Confirm } from '../frame/form.tsx';
import { Loaded, Table } from '../frame/table.tsx';
import { ACTIONS, RowButton } from '../team/parts.tsx';

export function Pins({ id }: { id: string }) {
  const pins = useLoad(() => call('get', '/v1/cinemas/{id}/pins', { path: { id } }));
  const [removed, setRemoved] = useState<{ user: string; name: string }>();
  return (
    <section class="panel people">
      <h2>{text.pins}</h2>
      <p>
        {text.pinsLead} <a href="/staff/pin">{staff.pages.pin}</a>
      </p>
      <Loaded of={pins}>
        {({ items }) =>
          items.length > 0 && (
            <Table label={text.pins} heads={[text.name, text.status, text.chosenAt, ACTIONS]}>
              {items.map(({ user_id: user, status, set_at, ...pin }) => {
                const name = pin.name ?? text.formerMember;
                return (
                  <tr key={user}>
                    <td>
                      <strong>{name}</strong>
                    </td>
                    <td>
                      <span class={status === 'active' ? 'badge good' : 'badge warn'}>
                        {text.pinStates[pin.ended ? 'ended' : status]}
                      </span>
                    </td>
                    <td>{instant(set_at)}</td>
                    <td class="row-actions">
                      <RowButton of={name} danger onClick={() => setRemoved({ user, name })}>
                        {text.remove}
                      </RowButton>
                    </td>
                  </tr>
                );
              })}
            </Table>
          )
        }
      </Loaded>
      {removed && (
        <Confirm
          title={text.removeTitle(removed.name)}
          action={text.remove}
          onConfirm={() =>
            call('delete', '/v1/cinemas/{id}/pins/{user}', { path: { id, user: removed.user } }).then(pins.reload)
          }
          onClose={() => setRemoved(undefined)}
        >
          {text.removeHint}
        </Confirm>
      )}
    </section>
  );
}
