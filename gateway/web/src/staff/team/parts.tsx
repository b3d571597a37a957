// What the pages about people and their rights share.

import type { ComponentChildren } from 'preact';
import { useEffect, useRef, useState } from 'preact/hooks';

import type { Problem } from '../../api/problem.ts';
import { type Confirmation, useConfirmed } from '../../customer/account/confirmation.tsx';
import { account } from '../../text/account.ts';
import { staff } from '../../text/staff.ts';
import { team as text } from '../../text/team.ts';
import { Button } from '../../ui/button.tsx';
import { Dialog } from '../../ui/dialog.tsx';
import { type Loaded, useSubmit } from '../../ui/hooks.ts';
import { ProblemNote } from '../../ui/problem.tsx';
import { toast } from '../../ui/toast.tsx';
import { TextField } from '../frame/fields.tsx';
import { Form, ifMatch } from '../frame/form.tsx';
import type { Grant } from './directory.ts';
import { explain, type Offer, RolesField } from './roles.tsx';

export const ACTIONS = { text: text.actions, hidden: true };

interface RowButtonProps {
  /** The row's name, by which screen readers tell the buttons of a table apart. */
  of: string;
  danger?: boolean;
  busy?: boolean;
  onClick: () => unknown;
  children: string;
}

export const RowButton = ({ of, danger, busy = false, onClick, children }: RowButtonProps) => (
  <Button
    class={danger ? 'small danger' : 'small'}
    busy={busy}
    aria-label={text.about(children, of)}
    onClick={() => void onClick()}
  >
    {children}
  </Button>
);

export const Cancel = ({ onClose }: { onClose: () => void }) => <Button onClick={onClose}>{staff.form.cancel}</Button>;

export interface Page<T> {
  items: T[];
  next_cursor?: string | null;
}

/** Appends the next page to a list. */
export function More<T>({ of, load }: { of: Loaded<Page<T>>; load: (cursor: string) => Promise<Page<T>> }) {
  const cursor = of.data?.next_cursor;
  const { busy, problem, run } = useSubmit(async () => {
    const next = await load(cursor!);
    // The filters may have changed meanwhile.
    of.update(list => (list.next_cursor === cursor ? { ...next, items: [...list.items, ...next.items] } : list));
  });
  return (
    <>
      <ProblemNote problem={problem ?? of.problem} />
      {cursor && (
        <p class="actions">
          <Button busy={busy} onClick={() => void run()}>
            {staff.form.more}
          </Button>
        </p>
      )}
    </>
  );
}

interface RolesProps {
  person: { name: string; roles: Grant[]; version: number };
  offer: Offer;
  /** As in `RolesField`. */
  field: string;
  save: (roles: Grant[], headers: Record<string, string>, proof: { current_password?: string }) => Promise<unknown>;
  onReload: () => Promise<unknown>;
  onClose: () => void;
}

export const RolesDialog = (props: RolesProps) => (
  <Dialog title={text.roles.of(props.person.name)} onClose={props.onClose}>
    <RolesForm key={props.person.version} {...props} />
  </Dialog>
);

function RolesForm({ person, offer, field, save, onReload, onClose }: RolesProps) {
  const [roles, setRoles] = useState(person.roles);
  const form = useConfirmed(async proof => {
    await save(roles, ifMatch(person.version), proof);
    toast(staff.form.saved);
    onClose();
  });
  return (
    <Form form={form} onReload={onReload} explain={explain} actions={<Cancel onClose={onClose} />}>
      <RolesField name={field} value={roles} onChange={setRoles} offer={offer} />
      <OwnPassword of={form} />
    </Form>
  );
}

/** The visitor's own password, once the API has asked for it. */
export function OwnPassword({ of }: { of: Confirmation }) {
  const place = useRef<HTMLDivElement>(null);
  useEffect(() => place.current!.querySelector('input')?.focus(), [of.isRequired]);
  return (
    <div ref={place}>
      {of.isRequired && (
        <TextField
          label={account.currentPassword}
          name="current_password"
          type="password"
          value={of.password}
          onChange={of.setPassword}
          hint={account.confirmHint}
          autocomplete="current-password"
          required
          maxLength={256}
        />
      )}
    </div>
  );
}

interface ResetProps {
  name: string;
  reset: (proof: { current_password?: string }) => Promise<unknown>;
  onClose: () => void;
}

export function ResetFactor({ name, reset, onClose }: ResetProps) {
  const form = useConfirmed(async proof => {
    await reset(proof);
    toast(text.factor.done);
    onClose();
  });
  const ownWords = ({ code }: Problem) => (code === 'exceeds-own-rights' ? text.factor.notYours : undefined);
  return (
    <Dialog title={text.factor.title(name)} onClose={onClose}>
      <Form form={form} submit={text.factor.action} explain={ownWords} actions={<Cancel onClose={onClose} />}>
        <p class="field">{text.factor.hint}</p>
        <OwnPassword of={form} />
      </Form>
    </Dialog>
  );
}

interface FactorProps {
  name: string;
  isOn: boolean;
  isRequired?: boolean;
  /** Nobody can reset their own. */
  onReset: (() => void) | undefined;
}

export function Factor({ name, isOn, isRequired, onReset }: FactorProps): ComponentChildren {
  if (!isOn && isRequired) return <span class="badge warn">{text.members.missing}</span>;
  return (
    <>
      <span class={isOn ? 'badge good' : 'badge off'}>{isOn ? text.members.on : text.members.off}</span>
      {isOn && onReset && (
        <button type="button" class="link" aria-label={text.about(text.factor.action, name)} onClick={onReset}>
          {text.factor.reset}
        </button>
      )}
    </>
  );
}
