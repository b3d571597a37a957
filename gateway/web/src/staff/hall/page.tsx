// Edits the seats of a hall. `/staff/halls/new` adds one to the chosen cinema.

import { useRef, useState } from 'preact/hooks';

import { call, read } from '../../api/client.ts';
import type { Cinema } from '../../api/types.ts';
import { halls as text } from '../../text/halls.ts';
import { Field } from '../../ui/field.tsx';
import { useLoad } from '../../ui/hooks.ts';
import { idInAddress, setTitle } from '../../ui/mount.tsx';
import { ProblemPage } from '../../ui/problem.tsx';
import { toast } from '../../ui/toast.tsx';
import { mountStaff } from '../frame/staff-page.tsx';
import { Editor } from './editor.tsx';
import { layoutOf, newPlan, planOf } from './plan.ts';

const id = idInAddress();

function Hall({ cinema }: { cinema: Cinema }) {
  return id === 'new' ? <NewHall cinema={cinema} /> : <KnownHall />;
}

function KnownHall() {
  const {
    data: hall,
    problem,
    reload,
  } = useLoad(async () => {
    const hall = await read('/v1/halls/{id}', { path: { id } });
    setTitle(hall.name);
    return hall;
  });
  const [version, setVersion] = useState<number>();
  if (!hall) return problem ? <ProblemPage problem={problem} retry={reload} /> : <div class="loading" />;
  return (
    <>
      <h1 class="staff-title">{hall.name}</h1>
      <p class="lead">{text.keepsShows}</p>
      <Editor
        initial={planOf(hall.rows)}
        isNew={false}
        onSave={async plan => {
          // The version alone is enough for `If-Match`.
          const headers = { 'if-match': `"${version ?? hall.version}"` };
          const body = { rows: layoutOf(plan) };
          const after = await call('put', '/v1/halls/{id}/layout', { path: { id }, body, headers });
          setVersion(after.version);
          toast(text.saved);
        }}
      />
    </>
  );
}

function NewHall({ cinema }: { cinema: Cinema }) {
  const [name, setName] = useState('');
  const form = useRef<HTMLFormElement>(null);
  return (
    <>
      <h1 class="staff-title">{text.newHall}</h1>
      <form class="hall-name" ref={form} onSubmit={event => event.preventDefault()}>
        <Field label={text.name} name="name" value={name} onText={setName} maxLength={100} required />
      </form>
      <Editor
        initial={newPlan(8, 14)}
        isNew
        validate={() => form.current!.reportValidity()}
        onSave={async plan => {
          const body = { name: name.trim(), rows: layoutOf(plan) };
          const hall = await call('post', '/v1/cinemas/{id}/halls', { path: { id: cinema.id }, body });
          location.replace(`/staff/halls/${hall.id}`);
        }}
      />
    </>
  );
}

mountStaff(text.title, Hall);
