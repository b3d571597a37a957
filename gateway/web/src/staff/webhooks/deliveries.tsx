// The log of an endpoint. It shows one page at a time, so that one request brings every visible row up to date.

import { useCallback, useState } from 'preact/hooks';

import { call } from '../../api/client.ts';
import { now } from '../../api/clock.ts';
import { team } from '../../text/team.ts';
import { webhooks } from '../../text/webhooks.ts';
import { Button } from '../../ui/button.tsx';
import { useLoad, useSubmit } from '../../ui/hooks.ts';
import { toast } from '../../ui/toast.tsx';
import { SelectField } from '../frame/fields.tsx';
import { Note } from '../frame/note.tsx';
import { Loaded, Table } from '../frame/table.tsx';
import { useEvery } from '../frame/use-every.ts';
import { ACTIONS } from '../team/parts.tsx';
import { Content, Row } from './delivery.tsx';
import type { Delivery, Endpoint } from './words.ts';

const text = webhooks.log;
const PAGE_SIZE = 20;

interface View {
  status: Delivery['status'] | '';
  /** Those that led to this page. */
  cursors: string[];
}

/** Whether an attempt is near, or may be running. */
const isAboutToChange = ({ next_attempt_at }: Delivery) =>
  !!next_attempt_at && Date.parse(next_attempt_at) - now() < 40_000;

export function Deliveries({ endpoint, onRefresh }: { endpoint: Endpoint; onRefresh: () => Promise<void> }) {
  const path = { id: endpoint.id };
  const [view, setView] = useState<View>({ status: '', cursors: [] });
  const [opened, setOpened] = useState<Delivery>();
  const log = useLoad(async () => {
    const query = { status: view.status || undefined, cursor: view.cursors.at(-1), limit: PAGE_SIZE };
    const page = await call('get', '/v1/webhook-endpoints/{id}/deliveries', { path, query });
    // The endpoint's state follows from its deliveries.
    await onRefresh();
    return { ...page, view };
  }, [view]);
  // A reload discards the one before it, so on a slow connection they must not overlap.
  const refresh = useCallback(useSubmit(log.reload).run, [log.reload]);
  useEvery(endpoint.enabled && log.data?.items.some(isAboutToChange) ? 1000 : 10_000, refresh);
  const test = useSubmit(async () => {
    await call('post', '/v1/webhook-endpoints/{id}/test', { path });
    toast(text.onItsWay);
    setView({ status: '', cursors: [] });
  });
  return (
    <section class="panel">
      <h2>{text.title}</h2>
      <div class="filters">
        <SelectField
          label={team.status}
          name="status"
          value={view.status}
          onChange={status => setView({ status, cursors: [] })}
          options={[['', text.all], ...Object.entries(text.states)]}
        />
        {endpoint.enabled && (
          <Button primary busy={test.busy} onClick={() => void test.run()}>
            {text.test}
          </Button>
        )}
      </div>
      <Note problem={test.problem ?? (log.data && log.problem)} />
      <Loaded of={log}>
        {({ items, next_cursor, view: shown }) => (
          <>
            {items.length ? (
              <Table label={text.title} heads={[text.event, team.status, text.lastAttempt, ACTIONS]}>
                {items.map(one => (
                  <Row
                    key={one.event_id}
                    endpoint={endpoint}
                    delivery={one}
                    onOpen={() => setOpened(one)}
                    onSent={log.reload}
                  />
                ))}
              </Table>
            ) : (
              <p role="status">{shown.status ? text.noneMatches : text.none}</p>
            )}
            <Pager view={shown} next={next_cursor} onChange={setView} />
          </>
        )}
      </Loaded>
      {opened && <Content delivery={opened} onClose={() => setOpened(undefined)} />}
    </section>
  );
}

function Pager({ view, next, onChange }: { view: View; next?: string | null; onChange: (view: View) => void }) {
  const { status, cursors } = view;
  if (!next && !cursors.length) return null;
  return (
    <p class="actions">
      <Button
        class="small"
        disabled={!cursors.length}
        onClick={() => onChange({ status, cursors: cursors.slice(0, -1) })}
      >
        {text.newer}
      </Button>
      <span role="status">{text.page(cursors.length + 1)}</span>
      <Button class="small" disabled={!next} onClick={() => onChange({ status, cursors: [...cursors, next!] })}>
        {text.older}
      </Button>
    </p>
  );
}
