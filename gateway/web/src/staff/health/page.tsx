// The checks of `marquee doctor`, the worst first.

import { call } from '../../api/client.ts';
import type { components } from '../../api/schema.d.ts';
import { health as text } from '../../text/health.ts';
import { staff } from '../../text/staff.ts';
import { Button } from '../../ui/button.tsx';
import { useLoad } from '../../ui/hooks.ts';
import { instant } from '../../ui/time.ts';
import { mountOffice } from '../frame/staff-page.tsx';
import { Loaded, PageHead } from '../frame/table.tsx';

type Health = components['schemas']['Health'];

const title = staff.pages.health;
const BADGES = { failed: 'failed', warning: 'warn', ok: 'good', off: 'off' };

/** The server puts commands and settings between backticks. */
const Message = ({ of }: { of: string }) => (
  <span lang="en">{of.split('`').map((part, at) => (at % 2 ? <code key={at}>{part}</code> : part))}</span>
);

const Checks = ({ status, checked_at, checks }: Health) => (
  <>
    <p class="health-summary" role="status">
      <strong>{text.summaries[status]}</strong> <span class="soft">{text.checked(instant(checked_at))}</span>
    </p>
    <ul class="health">
      {Object.keys(BADGES)
        .flatMap(wanted => checks.filter(check => check.status === wanted))
        .map(({ topic, status, detail, remedy }) => (
          <li key={topic}>
            <h2>{text.topics[topic]}</h2>
            <span class={`badge ${BADGES[status]}`}>{text.statuses[status]}</span>
            <div>
              <Message of={detail} />
              {remedy && (
                <p class="soft">
                  <b>{text.remedy}:</b> <Message of={remedy} />
                </p>
              )}
            </div>
          </li>
        ))}
    </ul>
  </>
);

function HealthPage() {
  const loaded = useLoad(() => call('get', '/v1/health', {}), []);
  const hasChecks = Boolean(loaded.data?.checks.length);
  return (
    <>
      <PageHead title={title} lead={hasChecks && text.lead}>
        {hasChecks && <Button onClick={loaded.reload}>{text.again}</Button>}
      </PageHead>
      {/* An earlier result must not stand for a server that no longer answers. */}
      <Loaded of={loaded.problem ? { ...loaded, data: undefined } : loaded}>
        {health =>
          hasChecks ? (
            <Checks {...health} />
          ) : (
            <div class="blank">
              <p role="status">{text.summaries.off}</p>
              <a class="button" href="/operator">
                {text.regions}
              </a>
            </div>
          )
        }
      </Loaded>
    </>
  );
}

mountOffice(title, HealthPage, { ignoresCinema: true });
