import { useRef, useState } from 'preact/hooks';

import { once } from '../../api/attempt.ts';
import { call } from '../../api/client.ts';
import { Problem } from '../../api/problem.ts';
import type { Cinema } from '../../api/types.ts';
import { halls as text } from '../../text/halls.ts';
import { browserProblem, Form, FormProblem, useFocusOnError, useForm } from '../frame/form.tsx';
import { PageHead } from '../frame/table.tsx';
import { Editor } from './editor.tsx';
import { bodyOf, type Counts, HallFields, PlacesFields, valuesOf } from './fields.tsx';
import { rowsFor } from './places.ts';
import { type HallRow, layoutOf, newPlan } from './plan.ts';

/** The hall's fields are saved together with its plan, or with its number of places. */
export function NewHall({ cinema }: { cinema: Cinema }) {
  const element = useRef<HTMLFormElement>(null);
  const [problem, setProblem] = useState<Problem>();
  useFocusOnError(element, problem);
  const form = useForm(valuesOf(), () => Promise.resolve());
  const validate = () => {
    const found = browserProblem(element.current);
    setProblem(found);
    return !found;
  };
  const create = async (rows: HallRow[]) => {
    const [path, body] = [{ id: cinema.id }, { ...bodyOf(form.values), rows }];
    try {
      await once('hall', [path, body], key => call('post', '/v1/cinemas/{id}/halls', { path, body, key }));
    } catch (error) {
      if (error instanceof Problem) setProblem(error);
      throw error;
    }
    location.replace('/staff/halls');
    // The button stays busy until the page is gone, so that a second click creates no second hall.
    await new Promise(() => undefined);
  };
  const counts = useForm<Counts>({ places: undefined, wheelchairs: 0 }, async ({ places = 0, wheelchairs = 0 }) => {
    if (validate()) await create(rowsFor({ places, wheelchairs }));
  });
  return (
    <>
      <PageHead title={text.newHall} />
      <form ref={element} class="panel" noValidate onSubmit={event => event.preventDefault()}>
        <FormProblem.Provider value={problem}>
          <HallFields form={form} isNew />
        </FormProblem.Provider>
      </form>
      {form.values.free_seating && (
        <Form form={counts} submit={text.create} class="panel free">
          <PlacesFields form={counts} />
        </Form>
      )}
      {/* Hidden, so that a drawn plan survives a look at the other kind. */}
      <div hidden={form.values.free_seating}>
        <Editor initial={newPlan(8, 14)} isNew validate={validate} onSave={plan => create(layoutOf(plan))} />
      </div>
    </>
  );
}
