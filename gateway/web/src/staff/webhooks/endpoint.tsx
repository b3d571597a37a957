// One endpoint: its state and settings, above the log of its deliveries.

import { useState } from 'preact/hooks';

import { call } from '../../api/client.ts';
import type { Cinema } from '../../api/types.ts';
import { staff } from '../../text/staff.ts';
import { team } from '../../text/team.ts';
import { webhooks as text } from '../../text/webhooks.ts';
import { Button } from '../../ui/button.tsx';
import { useLoad, useSubmit } from '../../ui/hooks.ts';
import { instant } from '../../ui/time.ts';
import { Confirm } from '../frame/form.tsx';
import { Note } from '../frame/note.tsx';
import { Loaded, PageHead } from '../frame/table.tsx';
import { Deliveries } from './deliveries.tsx';
import { ChangeSecret, EditEndpoint } from './dialogs.tsx';
import { LIST, placeOf, State } from './facts.tsx';
import { type Endpoint, nameOf, typeName } from './words.ts';

const PATH = '/v1/webhook-endpoints/{id}';

export function EndpointPage({ id, cinemas }: { id: string; cinemas: Cinema[] }) {
  const loaded = useLoad(() => call('get', PATH, { path: { id } }));
  return (
    <Loaded of={loaded}>
      {endpoint => (
        <div class="hooks">
          <a href={LIST}>{text.back}</a>
          <PageHead title={nameOf(endpoint)} lead={endpoint.url} />
          <div class="stack">
            <div class="panel">
              <Facts endpoint={endpoint} cinemas={cinemas} />
              <Actions endpoint={endpoint} onChanged={changed => loaded.update(() => changed)} />
            </div>
            <Deliveries endpoint={endpoint} onRefresh={loaded.reload} />
          </div>
        </div>
      )}
    </Loaded>
  );
}

const Facts = ({ endpoint, cinemas }: { endpoint: Endpoint; cinemas: Cinema[] }) => (
  <dl class="hook-facts">
    <div>
      <dt>{team.status}</dt>
      <dd>
        <State of={endpoint} />
        {!endpoint.enabled && <small>{text.catchesUp}</small>}
      </dd>
    </div>
    <div>
      <dt>{text.events}</dt>
      <dd>
        {endpoint.event_types.map(typeName).join(', ') || text.allEvents}
        <small>{placeOf(endpoint, cinemas)}</small>
      </dd>
    </div>
    {endpoint.old_secrets_expire_at && (
      <div>
        <dt>{text.secret.keep}</dt>
        <dd>{instant(endpoint.old_secrets_expire_at)}</dd>
      </div>
    )}
  </dl>
);

function Actions({ endpoint, onChanged }: { endpoint: Endpoint; onChanged: (endpoint: Endpoint) => void }) {
  const { id, enabled } = endpoint;
  const [open, setOpen] = useState<'edit' | 'secret' | 'delete'>();
  const onClose = () => setOpen(undefined);
  const toggle = useSubmit(async () =>
    onChanged(await call('patch', PATH, { path: { id }, body: { enabled: !enabled } })),
  );
  return (
    <>
      <Note problem={toggle.problem} />
      <p class="actions">
        <Button class="small" onClick={() => setOpen('edit')}>
          {staff.form.edit}
        </Button>
        <Button class="small" onClick={() => setOpen('secret')}>
          {text.secret.change}
        </Button>
        <Button class="small" primary={!enabled} busy={toggle.busy} onClick={() => void toggle.run()}>
          {enabled ? text.turnOff : text.turnOn}
        </Button>
        <Button class="small danger" onClick={() => setOpen('delete')}>
          {text.delete}
        </Button>
      </p>
      {open === 'edit' && <EditEndpoint endpoint={endpoint} onChanged={onChanged} onClose={onClose} />}
      {open === 'secret' && <ChangeSecret endpoint={endpoint} onChanged={onChanged} onClose={onClose} />}
      {open === 'delete' && (
        <Confirm
          title={text.deleteTitle(nameOf(endpoint))}
          action={text.delete}
          onConfirm={() => call('delete', PATH, { path: { id } }).then(() => location.replace(LIST))}
          onClose={onClose}
        >
          {text.deleteHint}
        </Confirm>
      )}
    </>
  );
}
