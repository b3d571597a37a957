// The settings of the chosen cinema.

import { useEffect, useState } from 'preact/hooks';

import { call } from '../../api/client.ts';
import type { Cinema } from '../../api/types.ts';
import { setUp as text } from '../../text/set-up.ts';
import { staff } from '../../text/staff.ts';
import { useLoad } from '../../ui/hooks.ts';
import { ifMatch } from '../frame/form.tsx';
import { mountStaff } from '../frame/staff-page.tsx';
import { Loaded, PageHead } from '../frame/table.tsx';
import { isPlanner, workAt } from '../frame/workplace.ts';
import { setHidden } from '../today/steps.ts';
import { CinemaForm, DefaultsForm, type Patch } from './cinema.tsx';
import { Mail, Payments, Till } from './services.tsx';

function Settings({ cinema: { id, name } }: { cinema: Cinema }) {
  // The frame's copy may be from an earlier visit.
  const current = useLoad<Cinema>(() => call('get', '/v1/cinemas/{id}', { path: { id } }));
  const [reloads, setReloads] = useState(0);
  useEffect(() => document.getElementById(location.hash.slice(1))?.scrollIntoView(), [!current.data]);
  const save = async (body: Patch) => {
    const saved = await call('patch', '/v1/cinemas/{id}', {
      path: { id },
      body,
      headers: ifMatch(current.data!.version),
    });
    current.update(() => saved);
    workAt(saved);
  };
  const onReload = async () => {
    await current.reload();
    setReloads(reloads + 1);
  };
  if (!isPlanner()) return <PageHead title={text.settings} lead={staff.problems.forbidden} />;
  return (
    <>
      <PageHead title={text.settings} lead={name} />
      <Loaded of={current}>
        {cinema => (
          <div class="settings">
            <div class="stack" key={reloads}>
              <CinemaForm cinema={cinema} save={save} onReload={onReload} />
              <DefaultsForm cinema={cinema} save={save} onReload={onReload} />
            </div>
            <div class="stack">
              <Payments key={cinema.company_id} cinema={id} />
              <Mail />
              <Till key={cinema.currency} cinema={id} />
              <p>
                <a href="/staff" onClick={() => setHidden(id, false)}>
                  {text.showChecklist}
                </a>
              </p>
            </div>
          </div>
        )}
      </Loaded>
    </>
  );
}

mountStaff(text.settings, Settings);
