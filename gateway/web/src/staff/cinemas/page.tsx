// Lists the cinemas in which the visitor works. `?new` adds one.

import { useState } from 'preact/hooks';

import { once } from '../../api/attempt.ts';
import { call, read } from '../../api/client.ts';
import { visitor } from '../../api/session.ts';
import type { Cinema } from '../../api/types.ts';
import { setUp as text } from '../../text/set-up.ts';
import { staff } from '../../text/staff.ts';
import { useLoad } from '../../ui/hooks.ts';
import { type Options, SelectField } from '../frame/fields.tsx';
import { Form, useForm } from '../frame/form.tsx';
import { covers, isForPlanners } from '../frame/grants.ts';
import { countryName } from '../frame/places.ts';
import { mountOffice, NoCinema } from '../frame/staff-page.tsx';
import { Loaded, PageHead, Table } from '../frame/table.tsx';
import { mayAddCinemas, workAt } from '../frame/workplace.ts';
import { bodyOf, CinemaFields, companyOptions, valuesOf } from './cinema-fields.tsx';

const isNew = new URLSearchParams(location.search).has('new');
const plannerGrants = () => visitor.value?.roles.filter(isForPlanners) ?? [];

function Cinemas({ cinemas }: { cinemas: Cinema[] }) {
  if (!cinemas.length) return <NoCinema title={text.cinemas} />;
  const heads = [text.name, text.address, text.country, text.timeZone, text.currency, text.region];
  return (
    <>
      <PageHead title={text.cinemas}>
        {mayAddCinemas() && (
          <a class="button primary" href="?new">
            {staff.addCinema}
          </a>
        )}
      </PageHead>
      <Table label={text.cinemas} heads={heads}>
        {cinemas.map(cinema => (
          <tr key={cinema.id}>
            <th scope="row">
              {plannerGrants().some(grant => covers(grant, cinema)) ? (
                <a href="/staff/settings" aria-label={text.editCinema(cinema.name)} onClick={() => workAt(cinema)}>
                  {cinema.name}
                </a>
              ) : (
                cinema.name
              )}
            </th>
            <td>{cinema.address}</td>
            <td>{cinema.country && countryName(cinema.country)}</td>
            <td>{cinema.time_zone.replaceAll('_', ' ')}</td>
            <td>{cinema.currency}</td>
            <td>{cinema.region}</td>
          </tr>
        ))}
      </Table>
    </>
  );
}

/** The regions in which the visitor may add a cinema, the nearest first. */
async function regionOptions(): Promise<Options> {
  const [{ items }, nearest] = await Promise.all([read('/v1/regions'), read('/v1/regions/nearest')]);
  const grants = plannerGrants().filter(grant => !grant.cinema_id);
  return items
    .filter(({ name }) => grants.some(grant => (grant.region ?? name) === name))
    .sort((a, b) => Number(b.name === nearest.region) - Number(a.name === nearest.region))
    .map(({ name, display_name }) => [name, display_name]);
}

function NewCinema() {
  // A role for a region cannot list companies. Its cinema gets the default one.
  const choices = useLoad(() => Promise.all([regionOptions(), companyOptions().catch((): Options => [])]));
  return (
    <>
      <PageHead title={text.newCinema} />
      <Loaded of={choices}>
        {([regions, companies]) => <NewCinemaForm regions={regions} companies={companies} />}
      </Loaded>
    </>
  );
}

function NewCinemaForm({ regions, companies }: { regions: Options; companies: Options }) {
  const [region, setRegion] = useState(regions[0]?.[0] ?? '');
  const form = useForm(valuesOf(), async values => {
    const body = bodyOf(values);
    const headers: Record<string, string> = region ? { 'x-region': region } : {};
    workAt(await once('cinema', [region, body], key => call('post', '/v1/cinemas', { body, key, headers })));
    location.assign('/staff');
    // The form stays busy until the page is gone, so that a second click creates no second cinema.
    await new Promise(() => undefined);
  });
  const cancel = (
    <a class="button" href="/staff/cinemas">
      {staff.form.cancel}
    </a>
  );
  return (
    <Form form={form} submit={text.create} class="panel form-page" actions={cancel}>
      <CinemaFields form={form} companies={companies} />
      {regions.length > 1 && (
        <SelectField
          label={text.region}
          hint={text.regionHint}
          name="region"
          value={region}
          onChange={setRegion}
          options={regions}
        />
      )}
    </Form>
  );
}

if (isNew) mountOffice(text.newCinema, NewCinema, { ignoresCinema: true });
else mountOffice(text.cinemas, Cinemas);
