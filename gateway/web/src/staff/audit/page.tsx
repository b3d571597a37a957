// The audit log as sentences. The API gives each visitor only the lines of their own cinemas.

import { Fragment } from 'preact';
import { useState } from 'preact/hooks';

import { call } from '../../api/client.ts';
import { audit as text } from '../../text/audit.ts';
import { staff } from '../../text/staff.ts';
import { Button } from '../../ui/button.tsx';
import { useLoad } from '../../ui/hooks.ts';
import { addDays } from '../frame/days.ts';
import { SelectField, TextField } from '../frame/fields.tsx';
import { mountOffice } from '../frame/staff-page.tsx';
import { Loaded, PageHead, Table } from '../frame/table.tsx';
import { isAdmin, isOwner } from '../frame/workplace.ts';
import { grantName, loadDirectory } from '../team/directory.ts';
import { More, type Page } from '../team/parts.tsx';
import { actorOf, changesOf, cinemaOf, type Line, type NameGrant, predicateOf, reasonOf, timeIn } from './sentence.ts';

const title = staff.pages.audit;

type Topic = keyof typeof text.topics;
const always = () => true;
/** The first words of each topic's actions, and who has such lines. */
const TOPICS: Record<Topic, [kinds: string | undefined, isOffered: () => boolean]> = {
  all: [undefined, always],
  programme: ['show,movie,poster', always],
  sales: ['reservation,payment,ticket,gift_code,shift', always],
  cinemas: ['cinema,hall,price_card,till,return_schedule,device,pin', always],
  team: ['team,invitation,company', isOwner],
  systems: ['webhook,api_key,consent', always],
  accounts: ['user,session,policy,api_key,keys', isAdmin],
  platform: ['region,voter,platform', isAdmin],
};

/** By the device's clock. While a year is being typed, it is no filter. */
const startOf = (day: string, later = 0) =>
  /^2\d{3}-/.test(day) ? new Date(`${addDays(day, later)}T00:00`).toISOString() : undefined;

function Row({ line, nameGrant, onActor }: { line: Line; nameGrant: NameGrant; onActor: () => void }) {
  const [changes, reason] = [changesOf(line), reasonOf(line)];
  const origin = [cinemaOf(line), line.address].filter(Boolean).join(', ');
  return (
    <tr>
      <td>
        <time dateTime={line.at}>{timeIn(line, line.at)}</time>
        <p>{origin}</p>
      </td>
      <td>
        <p>
          {line.actor ? (
            <button type="button" class="link" title={text.onlyBy(actorOf(line))} onClick={onActor}>
              {actorOf(line)}
            </button>
          ) : (
            actorOf(line)
          )}{' '}
          {predicateOf(line, nameGrant)}
        </p>
        {reason && <p class="soft">{text.reason(reason)}</p>}
        {changes.length > 0 && (
          <details class="soft">
            <summary>{text.details}</summary>
            <dl>
              {changes.map(({ field, before, after }) => (
                <Fragment key={field}>
                  <dt>{field}</dt>
                  <dd>{before && line.after ? `${before} → ${after ?? '–'}` : (after ?? before)}</dd>
                </Fragment>
              ))}
            </dl>
            {line.target.startsWith('rsv_') && (
              <a href={`/staff/bookings?reservation=${line.target}`}>{text.openBooking}</a>
            )}
          </details>
        )}
      </td>
    </tr>
  );
}

mountOffice(title, function Log({ cinemas }) {
  const [filter, setFilter] = useState<{ cinema: string; topic: Topic; from: string; to: string; by?: Line }>({
    cinema: '',
    topic: 'all',
    from: '',
    to: '',
  });
  const field = <K extends 'cinema' | 'topic' | 'from' | 'to'>(name: K) => ({
    name,
    value: filter[name],
    onChange: (value: (typeof filter)[K]) => setFilter({ ...filter, [name]: value }),
  });
  const load = (cursor?: string): Promise<Page<Line>> => {
    const period = { from: startOf(filter.from), to: startOf(filter.to, 1) };
    const about = { cinema_id: filter.cinema || undefined, kinds: TOPICS[filter.topic][0] };
    const query = { ...period, ...about, actor: filter.by?.actor ?? undefined, names: true, limit: 50, cursor };
    return call('get', '/v1/audit', { query });
  };
  const lines = useLoad(() => load(), [filter]);
  const directory = useLoad(() => loadDirectory(cinemas)).data ?? { companies: [], cinemas };
  const offered = isAdmin() ? directory.cinemas : cinemas;
  const topics = (Object.keys(TOPICS) as Topic[]).filter(topic => TOPICS[topic][1]());
  return (
    <>
      <PageHead title={title} lead={text.lead} />
      <div class="filters">
        {offered.length > 1 && (
          <SelectField
            {...field('cinema')}
            label={text.ofCinema}
            options={[['', text.allCinemas], ...offered.map(({ id, name }) => [id, name] as const)]}
          />
        )}
        <SelectField
          {...field('topic')}
          label={text.topic}
          options={topics.map(one => [one, text.topics[one]] as const)}
        />
        <TextField {...field('from')} label={text.from} type="date" />
        <TextField {...field('to')} label={text.until} type="date" />
      </div>
      {filter.by && (
        <p class="notice" role="status">
          {text.onlyBy(actorOf(filter.by))}{' '}
          <Button onClick={() => setFilter({ ...filter, by: undefined })}>{text.everybody}</Button>
        </p>
      )}
      <Loaded of={lines}>
        {({ items }) => (
          <div class="panel log">
            {items.length ? (
              <Table label={title} heads={[text.when, text.what]}>
                {items.map(line => (
                  <Row
                    key={line.id}
                    line={line}
                    nameGrant={grant => grantName(grant, directory)}
                    onActor={() => setFilter({ ...filter, by: line })}
                  />
                ))}
              </Table>
            ) : (
              <p role="status">{text.none}</p>
            )}
            <More of={lines} load={load} />
          </div>
        )}
      </Loaded>
    </>
  );
});
