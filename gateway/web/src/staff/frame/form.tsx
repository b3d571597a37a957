// Forms of the back office. What was typed stays after an error, and each error stands beside its field.

import { type ComponentChildren, createContext, type RefObject } from 'preact';
import { useLayoutEffect, useRef, useState } from 'preact/hooks';

import { Problem } from '../../api/problem.ts';
import type { FieldError } from '../../api/types.ts';
import { problems } from '../../text/problems.ts';
import { staff as text } from '../../text/staff.ts';
import { Button } from '../../ui/button.tsx';
import { Dialog } from '../../ui/dialog.tsx';
import { type Submission, useSubmit } from '../../ui/hooks.ts';
import { staffProblem } from './note.tsx';

/** The problem of the form around a field. */
export const FormProblem = createContext<Problem | undefined>(undefined);

/** The page's own words for a problem, if it has any. */
type Explain = (problem: Problem) => string | undefined;

const refusal = (errors: FieldError[]) => new Problem(422, { code: 'invalid-request', errors });
/** An error that the page has found itself. */
export const invalid = (field: string, message: string): Problem => refusal([{ field, message }]);

/** The version alone is enough for `If-Match`. */
export const ifMatch = (version: number) => ({ 'if-match': `"${version}"` });

/** Whether the error is about this field or a part of it. */
export const concerns = ({ field }: FieldError, name: string): boolean =>
  field === name || field.startsWith(`${name}.`) || field.startsWith(`${name}[`);

/** The API's messages continue the name of their field. */
export const sentence = (message: string): string => message.charAt(0).toUpperCase() + message.slice(1);

export interface FormState<V> extends Submission {
  values: V;
  /** Whether the values differ from those that were loaded or saved last. */
  isChanged: boolean;
  set: <K extends keyof V>(name: K, value: V[K]) => void;
  /** Begins again with these values. */
  setAll: (values: V) => void;
  field: <K extends keyof V & string>(name: K) => { name: string; value: V[K]; onChange: (value: V[K]) => void };
}

export function useForm<V extends object>(initial: V, save: (values: V) => Promise<unknown>): FormState<V> {
  const [{ values, saved }, setState] = useState({ values: initial, saved: initial });
  const submission = useSubmit(async () => {
    await save(values);
    setState(before => (before.saved === saved ? { ...before, saved: values } : before));
  });
  const set: FormState<V>['set'] = (name, value) =>
    setState(before => ({ ...before, values: { ...before.values, [name]: value } }));
  return {
    ...submission,
    values,
    isChanged: JSON.stringify(values) !== JSON.stringify(saved),
    set,
    setAll: next => {
      setState({ values: next, saved: next });
      submission.reset();
    },
    field: name => ({ name, value: values[name], onChange: value => set(name, value) }),
  };
}

const controlsOf = (form: HTMLFormElement | null) => [...(form?.elements ?? [])] as HTMLInputElement[];

/** What the browser finds wrong, in its words. */
export function browserProblem(form: HTMLFormElement | null): Problem | undefined {
  const errors = controlsOf(form)
    .filter(control => control.willValidate && !control.validity.valid)
    .map(({ name, validationMessage }) => ({ field: name, message: validationMessage }));
  return errors.length ? refusal(errors) : undefined;
}

/** Moves the focus to the first invalid field when a problem appears. */
export function useFocusOnError(form: RefObject<HTMLElement | null>, problem: Problem | undefined): void {
  useLayoutEffect(() => {
    const first = problem && form.current?.querySelector<HTMLElement>('[aria-invalid="true"]');
    first?.closest('details')?.setAttribute('open', '');
    first?.focus();
  }, [problem]);
}

interface FormProps {
  form: Submission;
  /** The text of the main button. */
  submit?: string;
  /** Loads what another person has saved. The default reloads the page. */
  onReload?: () => unknown;
  explain?: Explain;
  /** Further buttons. */
  actions?: ComponentChildren;
  class?: string;
  children?: ComponentChildren;
}

export function Form({ form, submit = text.form.save, onReload, explain, actions, children, ...rest }: FormProps) {
  const element = useRef<HTMLFormElement>(null);
  const [early, setEarly] = useState<Problem>();
  const problem = early ?? form.problem;
  useFocusOnError(element, problem);
  const onSubmit = (event: Event) => {
    event.preventDefault();
    const found = browserProblem(element.current);
    setEarly(found);
    if (!found) void form.run();
  };
  const reload = async () => {
    if (!onReload) return location.reload();
    await onReload();
    form.reset();
  };
  const names = controlsOf(element.current).flatMap(({ name }) => name || []);
  return (
    <form ref={element} class={rest.class} noValidate onSubmit={onSubmit}>
      <FormProblem.Provider value={problem}>{children}</FormProblem.Provider>
      {problem?.status === 412 ? (
        <Conflict onReload={reload} />
      ) : (
        problem && <Summary problem={problem} names={names} explain={explain} />
      )}
      <p class="actions">
        <Button type="submit" primary busy={form.busy}>
          {submit}
        </Button>
        {actions}
      </p>
    </form>
  );
}

/** Says that somebody else has saved first. */
export const Conflict = ({ onReload }: { onReload: () => unknown }) => (
  <p class="notice bad" role="alert">
    {text.form.conflict} <Button onClick={() => void onReload()}>{text.form.loadTheirs}</Button>
  </p>
);

/** Lists the errors that no field shows. */
function Summary({ problem, names, explain }: { problem: Problem; names: string[]; explain: Explain | undefined }) {
  const homeless = problem.errors.filter(error => !names.some(name => concerns(error, name)));
  const general = problem.errors.length ? !homeless.length && problems.fields : staffProblem(problem);
  return (
    <div class="notice bad" role="alert">
      <p>{explain?.(problem) ?? general}</p>
      {homeless.map(({ field, message }) => (
        <p key={field + message}>{field ? `${field}: ${message}` : message}</p>
      ))}
    </div>
  );
}

interface ConfirmProps {
  title: string;
  /** The text of the button that confirms. */
  action: string;
  onConfirm: () => Promise<unknown>;
  onClose: () => void;
  explain?: Explain;
  children?: ComponentChildren;
}

/** Asks before a step that cannot be undone. */
export function Confirm({ title, action, onConfirm, onClose, explain, children }: ConfirmProps) {
  const submission = useSubmit(async () => {
    await onConfirm();
    onClose();
  });
  const cancel = <Button onClick={onClose}>{text.form.cancel}</Button>;
  return (
    <Dialog title={title} onClose={onClose}>
      <Form form={submission} submit={action} explain={problem => explain?.(problem)} actions={cancel}>
        <div>{children}</div>
      </Form>
    </Dialog>
  );
}
