// The webhook endpoints of the cinema's company, or with `?endpoint=` one of them.

import { useState } from 'preact/hooks';

import { call } from '../../api/client.ts';
import { allPages } from '../../api/pages.ts';
import type { Cinema } from '../../api/types.ts';
import { staff } from '../../text/staff.ts';
import { team } from '../../text/team.ts';
import { webhooks as text } from '../../text/webhooks.ts';
import { Button } from '../../ui/button.tsx';
import { useLoad } from '../../ui/hooks.ts';
import { AddedBy } from '../frame/added-by.tsx';
import { mountOffice, NoCinema } from '../frame/staff-page.tsx';
import { Loaded, PageHead, Table } from '../frame/table.tsx';
import { AddEndpoint } from './dialogs.tsx';
import { EndpointPage } from './endpoint.tsx';
import { pageOf, placeOf, State } from './facts.tsx';
import { type Endpoint, nameOf } from './words.ts';

const title = staff.pages.webhooks;

const Row = ({ endpoint, cinemas }: { endpoint: Endpoint; cinemas: Cinema[] }) => (
  <tr>
    <td class="long">
      <a href={pageOf(endpoint)}>
        <strong>{nameOf(endpoint)}</strong>
      </a>
      <small>{endpoint.url}</small>
      <AddedBy of={endpoint} />
    </td>
    <td>
      {endpoint.event_types.length ? text.someEvents(endpoint.event_types.length) : text.allEvents}
      <small>{placeOf(endpoint, cinemas)}</small>
    </td>
    <td>
      <State of={endpoint} />
    </td>
  </tr>
);

function Endpoints({ cinema, cinemas }: { cinema: Cinema; cinemas: Cinema[] }) {
  const endpoints = useLoad(() =>
    allPages(cursor => call('get', '/v1/webhook-endpoints', { query: { company_id: cinema.company_id, cursor } })),
  );
  const [isAdding, setAdding] = useState(false);
  return (
    <>
      <PageHead title={title} lead={text.lead}>
        {endpoints.data && (
          <Button primary onClick={() => setAdding(true)}>
            {text.add}
          </Button>
        )}
      </PageHead>
      <Loaded of={endpoints}>
        {items =>
          items.length ? (
            <div class="panel hooks">
              <Table label={title} heads={[text.endpoint, text.events, team.status]}>
                {items.map(endpoint => (
                  <Row key={endpoint.id} endpoint={endpoint} cinemas={cinemas} />
                ))}
              </Table>
            </div>
          ) : (
            <p class="blank">{text.none}</p>
          )
        }
      </Loaded>
      {isAdding && <AddEndpoint cinema={cinema} onClose={() => setAdding(false)} />}
    </>
  );
}

mountOffice(title, ({ cinema, cinemas }) => {
  const id = new URLSearchParams(location.search).get('endpoint');
  if (id) return <EndpointPage id={id} cinemas={cinemas} />;
  return cinema ? <Endpoints cinema={cinema} cinemas={cinemas} /> : <NoCinema title={title} />;
});
