// The tills and scanners of the chosen cinema, and the PINs of its cashiers.

import { useState } from 'preact/hooks';

import { call } from '../../api/client.ts';
import { devices as text } from '../../text/devices.ts';
import { staff } from '../../text/staff.ts';
import { Button } from '../../ui/button.tsx';
import { useLoad } from '../../ui/hooks.ts';
import { instant } from '../../ui/time.ts';
import { AddedBy } from '../frame/added-by.tsx';
import { Confirm } from '../frame/form.tsx';
import { mountStaff } from '../frame/staff-page.tsx';
import { Loaded, PageHead, Table } from '../frame/table.tsx';
import { useEvery } from '../frame/use-every.ts';
import { isPlanner } from '../frame/workplace.ts';
import { ACTIONS, RowButton } from '../team/parts.tsx';
import { NewDevice } from './new-device.tsx';
import { Pins } from './pins.tsx';

const title = staff.pages.devices;
const REFRESH_MS = 10_000;

function Devices({ id }: { id: string }) {
  const devices = useLoad(() => call('get', '/v1/cinemas/{id}/devices', { path: { id } }));
  useEvery(REFRESH_MS, devices.reload);
  const [isAdding, setAdding] = useState(false);
  const [revoked, setRevoked] = useState<{ id: string; name: string }>();
  const added = () => {
    setAdding(false);
    void devices.reload();
  };
  return (
    <>
      <PageHead title={title} lead={text.lead}>
        <Button primary onClick={() => setAdding(true)}>
          {text.add}
        </Button>
      </PageHead>
      <div class="stack">
        <Loaded of={devices}>
          {({ items }) =>
            items.length ? (
              <div class="panel people">
                <Table label={title} heads={[text.name, text.job, text.status, ACTIONS]}>
                  {items.map(device => (
                    <tr key={device.id}>
                      <td>
                        <strong>{device.name}</strong>
                        <AddedBy of={device} />
                      </td>
                      <td>{text.jobs[device.job]}</td>
                      <td>
                        <span class={device.status === 'enrolled' ? 'badge good' : 'badge warn'}>
                          {text.states[device.status]}
                        </span>
                        {device.enrolled_at && <small>{instant(device.enrolled_at)}</small>}
                      </td>
                      <td class="row-actions">
                        <RowButton of={device.name} danger onClick={() => setRevoked(device)}>
                          {text.revoke}
                        </RowButton>
                      </td>
                    </tr>
                  ))}
                </Table>
              </div>
            ) : (
              <p class="blank">{text.none}</p>
            )
          }
        </Loaded>
        <Pins id={id} />
      </div>
      {isAdding && <NewDevice cinema={id} onClose={added} />}
      {revoked && (
        <Confirm
          title={text.revokeTitle(revoked.name)}
          action={text.revoke}
          onConfirm={() =>
            call('delete', '/v1/cinemas/{id}/devices/{device}', { path: { id, device: revoked.id } }).then(
              devices.reload,
            )
          }
          onClose={() => setRevoked(undefined)}
        >
          {text.revokeHint}
        </Confirm>
      )}
    </>
  );
}

mountStaff(title, ({ cinema }) =>
  isPlanner() ? <Devices id={cinema.id} /> : <PageHead title={title} lead={staff.problems.forbidden} />,
);
