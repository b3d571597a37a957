// A hall with its settings and its seats. `/staff/halls/new` adds one to the chosen cinema.

import { useState } from 'preact/hooks';

import { call } from '../../api/client.ts';
import type { Problem } from '../../api/problem.ts';
import type { Cinema, Hall } from '../../api/types.ts';
import { halls as text } from '../../text/halls.ts';
import { staff } from '../../text/staff.ts';
import { Button } from '../../ui/button.tsx';
import { useLoad } from '../../ui/hooks.ts';
import { idInAddress, setTitle } from '../../ui/mount.tsx';
import { toast } from '../../ui/toast.tsx';
import { Confirm, Form, ifMatch, useForm } from '../frame/form.tsx';
import { mountStaff } from '../frame/staff-page.tsx';
import { Loaded, PageHead } from '../frame/table.tsx';
import { useUnsaved } from '../frame/use-unsaved.ts';
import { AffectedShows } from '../seating/affected-shows.tsx';
import { Editor } from './editor.tsx';
import { bodyOf, type Counts, HallFields, PlacesFields, valuesOf } from './fields.tsx';
import { NewHall } from './new-hall.tsx';
import { type Places, placesOf, rowsFor } from './places.ts';
import { type HallRow, layoutOf, planOf } from './plan.ts';

const id = idInAddress();
const path = { id };
const load = () => call('get', '/v1/halls/{id}', { path });

function HallPage({ cinema }: { cinema: Cinema }) {
  return id === 'new' ? <NewHall cinema={cinema} /> : <KnownHall />;
}

function KnownHall() {
  return <Loaded of={useLoad(load)}>{hall => <Parts loaded={hall} />}</Loaded>;
}

/** Settings and layout have a version each. A response renews only the part that was saved, as the other one is on screen. */
function Parts({ loaded }: { loaded: Hall }) {
  const [hall, setHall] = useState(loaded);
  const [layout, setLayout] = useState(loaded);
  const [asked, ask] = useState<'retire' | 'delete'>();
  setTitle(hall.name);
  const patch = async (fields: Partial<ReturnType<typeof bodyOf>> & { retired?: boolean }) =>
    setHall(await call('patch', '/v1/halls/{id}', { path, body: { ...fields, revision: hall.revision } }));
  const form = useForm(valuesOf(hall), async values => {
    await patch(bodyOf(values));
    toast(text.saved);
  });
  useUnsaved(form.isChanged);
  const reload = async () => {
    const theirs = await load();
    setHall(theirs);
    form.setAll(valuesOf(theirs));
  };
  const saveRows = async (rows: HallRow[]) => {
    setLayout(await call('put', '/v1/halls/{id}/layout', { path, body: { rows }, headers: ifMatch(layout.version) }));
    toast(form.isChanged ? text.savedOnlySeats : text.saved);
  };
  const remove = async () => {
    await call('delete', '/v1/halls/{id}', { path });
    location.replace('/staff/halls');
  };
  const explain = ({ code }: Problem) => (code === 'hall-in-use' ? text.inUse : undefined);
  const places = hall.free_seating ? placesOf(layout.rows) : undefined;
  const retire = hall.retired ? text.reopen : text.retire;
  return (
    <>
      <PageHead title={hall.name} lead={hall.retired && text.isRetired}>
        <Button class="small" onClick={() => ask('retire')}>
          {retire}
        </Button>
        <Button class="small danger" onClick={() => ask('delete')}>
          {text.remove}
        </Button>
      </PageHead>
      <Form form={form} submit={text.saveSettings} class="panel" onReload={reload}>
        <HallFields form={form} isNew={false} />
      </Form>
      <AffectedShows hall={layout} />
      <h2 class="seats-title">{text.seats}</h2>
      <p class="soft">
        {text.keepsShows} {hall.free_seating && !places && text.onlyCounts}
      </p>
      {places ? (
        <PlacesForm places={places} save={saveRows} />
      ) : (
        <Editor initial={planOf(layout.rows)} isNew={false} onSave={plan => saveRows(layoutOf(plan))} />
      )}
      {asked === 'retire' && (
        <Confirm
          title={hall.name}
          action={retire}
          onConfirm={() => patch({ retired: !hall.retired })}
          onClose={() => ask(undefined)}
        >
          {hall.retired ? text.reopenMeans : text.retireMeans}
        </Confirm>
      )}
      {asked === 'delete' && (
        <Confirm
          title={hall.name}
          action={text.remove}
          onConfirm={remove}
          explain={explain}
          onClose={() => ask(undefined)}
        >
          {text.removeMeans}
        </Confirm>
      )}
    </>
  );
}

function PlacesForm({ places, save }: { places: Places; save: (rows: HallRow[]) => Promise<void> }) {
  const form = useForm<Counts>(places, ({ places = 0, wheelchairs = 0 }) => save(rowsFor({ places, wheelchairs })));
  useUnsaved(form.isChanged);
  return (
    <Form form={form} submit={staff.form.save} class="panel free">
      <PlacesFields form={form} />
    </Form>
  );
}

mountStaff(text.title, HallPage);
