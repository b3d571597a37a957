import { call } from '../../api/client.ts';
import { allPages } from '../../api/pages.ts';
import type { Session } from '../../api/types.ts';
import { account as text } from '../../text/account.ts';
import { Button } from '../../ui/button.tsx';
import { useLoad, useSubmit } from '../../ui/hooks.ts';
import { ProblemNote } from '../../ui/problem.tsx';
import { instant } from '../../ui/time.ts';

export function Sessions() {
  const { data, problem, reload } = useLoad(() =>
    allPages(cursor => call('get', '/v1/auth/sessions', { query: { cursor } })),
  );
  return (
    <section>
      <h2>{text.sessions}</h2>
      <ProblemNote problem={problem} />
      <ul class="rows">
        {data?.map(session => (
          <Row key={session.id} session={session} onEnd={reload} />
        ))}
      </ul>
    </section>
  );
}

function Row({
  session: { id, device, last_seen_at, current },
  onEnd,
}: {
  session: Session;
  onEnd: () => Promise<void>;
}) {
  const { busy, run } = useSubmit(async () => {
    await call('delete', '/v1/auth/sessions/{id}', { path: { id } });
    await onEnd();
  });
  return (
    <li>
      <span>
        <strong>{deviceName(device)}</strong>{' '}
        <span class="soft">{current ? text.thisDevice : instant(last_seen_at)}</span>
      </span>
      {!current && (
        <Button busy={busy} onClick={run}>
          {text.end}
        </Button>
      )}
    </li>
  );
}

/** "Firefox, Linux" instead of the whole `User-Agent`. Order matters: most browsers claim to be several. */
export function deviceName(agent: string): string {
  const find = (names: Record<string, string>) => Object.entries(names).find(([part]) => agent.includes(part))?.[1];
  const browser = find({ Edg: 'Edge', OPR: 'Opera', Firefox: 'Firefox', Chrome: 'Chrome', Safari: 'Safari' });
  const system = find({
    iPhone: 'iPhone',
    iPad: 'iPad',
    Android: 'Android',
    Windows: 'Windows',
    Mac: 'macOS',
    Linux: 'Linux',
  });
  return [browser, system].filter(Boolean).join(', ') || agent.slice(0, 40);
}
