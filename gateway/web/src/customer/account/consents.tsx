// The companies that may send news, and the withdrawal of that consent.

import { call } from '../../api/client.ts';
import { ownData as text } from '../../text/own-data.ts';
import { Button } from '../../ui/button.tsx';
import { useLoad, useSubmit } from '../../ui/hooks.ts';
import { ProblemNote } from '../../ui/problem.tsx';
import { instant } from '../../ui/time.ts';

export function Consents() {
  const { data, problem, reload } = useLoad(() => call('get', '/v1/me/consents'));
  if (!problem && !data?.items.length) return null;
  return (
    <section>
      <h2>{text.news}</h2>
      <ProblemNote problem={problem} />
      <div class="teams">
        {data?.items.map(({ company_id, company_name, given_at, withdrawn_at }) => (
          <div key={company_id}>
            <div>
              <h3>{company_name}</h3>
              <p class="soft" aria-live="polite">
                {withdrawn_at ? text.withdrawn(instant(withdrawn_at)) : text.given(instant(given_at))}
              </p>
            </div>
            {!withdrawn_at && <Withdraw id={company_id} name={company_name} onDone={reload} />}
          </div>
        ))}
      </div>
    </section>
  );
}

function Withdraw({ id, name, onDone }: { id: string; name: string; onDone: () => Promise<void> }) {
  const { busy, problem, run } = useSubmit(() => call('delete', '/v1/me/consents/{id}', { path: { id } }).then(onDone));
  return (
    <div>
      <Button style={{ whiteSpace: 'nowrap' }} aria-label={`${text.withdraw}: ${name}`} busy={busy} onClick={run}>
        {text.withdraw}
      </Button>
      <ProblemNote problem={problem} />
    </div>
  );
}
