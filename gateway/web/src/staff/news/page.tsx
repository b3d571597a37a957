// Downloads the customers who have consented to a company's news.

import { call, download } from '../../api/client.ts';
import { allPages } from '../../api/pages.ts';
import { saveFile } from '../../customer/reservation/save-file.ts';
import { newsletter as text } from '../../text/newsletter.ts';
import { staff } from '../../text/staff.ts';
import { team } from '../../text/team.ts';
import { useLoad } from '../../ui/hooks.ts';
import { toast } from '../../ui/toast.tsx';
import { SelectField } from '../frame/fields.tsx';
import { Form, useForm } from '../frame/form.tsx';
import { mountOffice } from '../frame/staff-page.tsx';
import { Loaded, PageHead } from '../frame/table.tsx';
import { managesCompany } from '../frame/workplace.ts';
import type { Company } from '../team/directory.ts';

const title = staff.pages.news;

async function loadCompanies(): Promise<Company[]> {
  const all = await allPages(cursor => call('get', '/v1/companies', { query: { limit: 200, cursor } }));
  return all.filter(({ id }) => managesCompany(id));
}

function Export({ companies, usual }: { companies: Company[]; usual: string | undefined }) {
  const find = (wanted: string | undefined) => companies.find(({ id }) => id === wanted) ?? companies[0]!;
  const initial = { company: find(usual).id, addresses: 'confirmed', format: 'csv' };
  const form = useForm(initial, async ({ company, addresses, format }) => {
    const filter = addresses === 'all' ? '' : '&confirmed=true';
    const file = await download(`/v1/companies/${company}/consents?format=${format}${filter}`);
    // No cell has a line break.
    const count = (await file.text()).trimEnd().split('\n').length - 1;
    if (count) saveFile(file, `${title} ${find(company).name}.csv`);
    toast(count ? text.saved(count) : text.none);
  });
  return (
    <Form form={form} submit={text.download} class="panel export">
      {companies.length > 1 && (
        <SelectField
          {...form.field('company')}
          label={team.company}
          options={companies.map(({ id, name }) => [id, name] as const)}
        />
      )}
      <SelectField
        {...form.field('addresses')}
        label={text.addresses}
        options={[
          ['confirmed', text.confirmed],
          ['all', text.all],
        ]}
        hint={form.values.addresses === 'all' ? text.allHint : text.confirmedHint}
      />
      <SelectField
        {...form.field('format')}
        label={text.format}
        options={[
          ['csv', text.csv],
          ['csv_semicolon', text.csv_semicolon],
        ]}
      />
      <p class="field">{text.fresh}</p>
    </Form>
  );
}

mountOffice(title, function News({ cinema }) {
  const loaded = useLoad(loadCompanies);
  return (
    <>
      <PageHead title={title} lead={text.lead} />
      <Loaded of={loaded}>
        {companies =>
          companies.length ? (
            <Export companies={companies} usual={cinema?.company_id} />
          ) : (
            <p class="blank">{text.forManagers}</p>
          )
        }
      </Loaded>
    </>
  );
});
