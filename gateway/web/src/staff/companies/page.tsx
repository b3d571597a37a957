// The companies that the visitor runs. An admin adds them.

import { useState } from 'preact/hooks';

import { call } from '../../api/client.ts';
import { Problem } from '../../api/problem.ts';
import { staff } from '../../text/staff.ts';
import { team } from '../../text/team.ts';
import { Button } from '../../ui/button.tsx';
import { Dialog } from '../../ui/dialog.tsx';
import { useLoad } from '../../ui/hooks.ts';
import { toast } from '../../ui/toast.tsx';
import { CheckField, TextField } from '../frame/fields.tsx';
import { Form, ifMatch, invalid, useForm } from '../frame/form.tsx';
import { mountOffice } from '../frame/staff-page.tsx';
import { Loaded, PageHead, Table } from '../frame/table.tsx';
import { isAdmin } from '../frame/workplace.ts';
import { type Company, loadDirectory } from '../team/directory.ts';
import { mayRun } from '../team/owned.ts';
import { ACTIONS, Cancel, RowButton } from '../team/parts.tsx';
import { explain } from '../team/roles.tsx';

const text = team.companies;
const title = staff.pages.companies;

interface Props {
  /** Absent for a new one. */
  company: Company | undefined;
  onSaved: (company: Company) => void;
  onReload: () => Promise<void>;
  onClose: () => void;
}

function CompanyForm({ company, onSaved, onReload, onClose }: Props) {
  const initial = {
    name: company?.name ?? '',
    legal_name: company?.legal_name ?? '',
    address: company?.address ?? '',
    tax_number: company?.tax_number ?? '',
    contact_email: company?.contact_email ?? '',
    requires_second_factor: company?.requires_second_factor ?? false,
  };
  const form = useForm(initial, async body => {
    const saving = company
      ? call('patch', '/v1/companies/{id}', { path: { id: company.id }, body, headers: ifMatch(company.version) })
      : call('post', '/v1/companies', { body });
    const saved = await saving.catch((error: unknown) => {
      const locksOut = error instanceof Problem && error.code === 'no-second-factor';
      throw locksOut ? invalid('requires_second_factor', text.ownFirst) : error;
    });
    onSaved(saved);
    toast(staff.form.saved);
    onClose();
  });
  return (
    <Form form={form} onReload={onReload} explain={explain} actions={<Cancel onClose={onClose} />}>
      <TextField {...form.field('name')} label={team.name} required maxLength={100} />
      <div class="fields">
        <TextField {...form.field('legal_name')} label={text.legalName} maxLength={200} />
        <TextField {...form.field('tax_number')} label={text.taxNumber} maxLength={40} />
      </div>
      <TextField {...form.field('address')} label={text.address} maxLength={300} />
      <TextField {...form.field('contact_email')} label={text.contact} type="email" maxLength={254} />
      <CheckField {...form.field('requires_second_factor')} label={text.requires} hint={text.requiresHint} />
    </Form>
  );
}

mountOffice(title, function Page({ cinemas: known }) {
  const directory = useLoad(() => loadDirectory(known));
  const [edited, setEdited] = useState<string>();
  const company = directory.data?.companies.find(({ id }) => id === edited);
  const close = () => setEdited(undefined);
  const show = (saved: Company) =>
    directory.update(({ companies, cinemas }) => ({
      cinemas,
      companies: company ? companies.map(one => (one.id === saved.id ? saved : one)) : [saved, ...companies],
    }));
  return (
    <>
      <PageHead title={title} lead={text.lead}>
        {isAdmin() && directory.data && (
          <Button primary onClick={() => setEdited('new')}>
            {text.add}
          </Button>
        )}
      </PageHead>
      <Loaded of={directory}>
        {({ companies, cinemas }) => (
          <div class="panel people">
            <Table label={title} heads={[team.name, text.cinemas, team.members.factor, ACTIONS]}>
              {companies.map(one => (
                <tr key={one.id}>
                  <td>
                    <strong>{one.name}</strong>
                    <small>{[one.legal_name, one.address].filter(Boolean).join(', ')}</small>
                  </td>
                  <td>{cinemas.filter(({ company_id }) => company_id === one.id).length}</td>
                  <td>
                    <span class={one.requires_second_factor ? 'badge good' : 'badge off'}>
                      {one.requires_second_factor ? text.required : text.optional}
                    </span>
                  </td>
                  <td class="row-actions">
                    {mayRun(one) && (
                      <>
                        <a
                          class="button small"
                          href={`/staff/team?company=${one.id}`}
                          aria-label={team.about(staff.pages.team, one.name)}
                        >
                          {staff.pages.team}
                        </a>
                        <RowButton of={one.name} onClick={() => setEdited(one.id)}>
                          {staff.form.edit}
                        </RowButton>
                      </>
                    )}
                  </td>
                </tr>
              ))}
            </Table>
          </div>
        )}
      </Loaded>
      {edited && (
        <Dialog title={company?.name ?? text.add} onClose={close}>
          <CompanyForm
            key={company?.version}
            company={company}
            onSaved={show}
            onReload={directory.reload}
            onClose={close}
          />
        </Dialog>
      )}
    </>
  );
});
