// A company's team: its members with their roles, and invitations.

import type { ComponentChildren } from 'preact';
import { useState } from 'preact/hooks';

import { call } from '../../api/client.ts';
import { allPages } from '../../api/pages.ts';
import { staff } from '../../text/staff.ts';
import { team as text } from '../../text/team.ts';
import { Button } from '../../ui/button.tsx';
import { useLoad } from '../../ui/hooks.ts';
import { ProblemNote } from '../../ui/problem.tsx';
import { SelectField } from '../frame/fields.tsx';
import { mountOffice } from '../frame/staff-page.tsx';
import { Loaded, PageHead } from '../frame/table.tsx';
import { type Company, type Directory, loadDirectory } from './directory.ts';
import { Invitations, Invite } from './invitations.tsx';
import { Members } from './members.tsx';
import { mayRun } from './owned.ts';
import { teamOffer } from './roles.tsx';

const title = staff.pages.team;

function Teams({ directory, usual }: { directory: Directory; usual: string | undefined }) {
  const companies = directory.companies.filter(mayRun);
  const [chosen, setChosen] = useState(new URLSearchParams(location.search).get('company') ?? usual);
  const company = companies.find(({ id }) => id === chosen) ?? companies[0];
  if (!company) return <PageHead title={title} lead={text.forOwners} />;
  const choose = (id: string) => {
    history.replaceState(null, '', `?company=${id}`);
    setChosen(id);
  };
  return (
    <Team company={company} directory={directory}>
      {companies.length > 1 && (
        <div class="filters">
          <SelectField
            label={text.company}
            name="company"
            value={company.id}
            options={companies.map(({ id, name }) => [id, name] as const)}
            onChange={choose}
          />
        </div>
      )}
    </Team>
  );
}

function Team({
  company,
  directory,
  children,
}: {
  company: Company;
  directory: Directory;
  children: ComponentChildren;
}) {
  const { id } = company;
  const [isInviting, setInviting] = useState(false);
  const invitations = useLoad(
    () =>
      allPages(cursor =>
        call('get', '/v1/companies/{id}/invitations', { path: { id }, query: { limit: 200, cursor } }),
      ),
    [id],
  );
  const offer = teamOffer(directory, id);
  return (
    <>
      <PageHead title={title} lead={text.lead}>
        <Button primary onClick={() => setInviting(true)}>
          {text.invitations.invite}
        </Button>
      </PageHead>
      {children}
      <ProblemNote problem={invitations.problem} />
      <div key={id} class="stack">
        <Members company={company} offer={offer} />
        {/* Until it is loaded, the list is still that of the company before. */}
        {invitations.data?.[0]?.company_id === id && <Invitations list={invitations} directory={directory} />}
      </div>
      {isInviting && (
        <Invite
          company={id}
          offer={offer}
          onSent={() => void invitations.reload()}
          onClose={() => setInviting(false)}
        />
      )}
    </>
  );
}

mountOffice(title, function Page({ cinema, cinemas }) {
  const loaded = useLoad(() => loadDirectory(cinemas));
  return <Loaded of={loaded}>{directory => <Teams directory={directory} usual={cinema?.company_id} />}</Loaded>;
});
