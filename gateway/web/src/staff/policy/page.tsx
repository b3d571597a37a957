// The policy: which role has which rights.

import { useState } from 'preact/hooks';

import { call } from '../../api/client.ts';
import { policy as text } from '../../text/policy.ts';
import { roleName, roles as roleText } from '../../text/roles.ts';
import { staff } from '../../text/staff.ts';
import { Button } from '../../ui/button.tsx';
import { Dialog } from '../../ui/dialog.tsx';
import { useLoad } from '../../ui/hooks.ts';
import { toast } from '../../ui/toast.tsx';
import { SelectField, TextField } from '../frame/fields.tsx';
import { Confirm, Form, ifMatch, useForm } from '../frame/form.tsx';
import { mountOffice } from '../frame/staff-page.tsx';
import { Loaded, PageHead, Table } from '../frame/table.tsx';
import { loadRegions } from '../team/directory.ts';
import { ACTIONS, Cancel, RowButton } from '../team/parts.tsx';
import { explain } from '../team/roles.tsx';
import { edited, isPlain, keyOf, ownRights, type Policy, rightOf, type Rule, ruleFor, sourceOf } from './rules.ts';

const title = staff.pages.policy;

const rightName = (right: string) => (right === '*:*' ? text.everything : (text.rights[right] ?? right));
const regionName = (region: string) =>
  region === '*' ? text.allRegions : region === 'global' ? text.noRegion : region;

/** Its version is that of the first page, so a change between two pages makes the next edit a conflict. */
async function loadPolicy(): Promise<Policy> {
  const first = await call('get', '/v1/policies', { query: { limit: 200 } });
  for (let cursor = first.next_cursor; cursor;) {
    const page = await call('get', '/v1/policies', { query: { limit: 200, cursor } });
    first.items.push(...page.items);
    cursor = page.next_cursor;
  }
  return first;
}

interface RightsProps {
  policy: Policy;
  role: string;
  onChange: (policy: Policy) => void;
  onReload: () => Promise<void>;
}

function Rights({ policy, role, onChange, onReload }: RightsProps) {
  const own = ownRights(policy, role);
  const form = useForm({ rights: own }, async ({ rights }) => {
    let present = policy;
    for (const right of policy.rights.filter(one => rights.includes(one) !== own.includes(one))) {
      const [body, isAdded] = [ruleFor(role, right), rights.includes(right)];
      const options = { body, headers: ifMatch(present.version) };
      await (isAdded ? call('post', '/v1/policies', options) : call('delete', '/v1/policies', options));
      // After a failure, saving again goes on from here.
      onChange((present = edited(present, body, isAdded)));
    }
    toast(staff.form.saved);
  });
  const { rights } = form.values;
  const toggle = (right: string, isOn: boolean) =>
    form.set('rights', isOn ? [...rights, right] : rights.filter(one => one !== right));
  return (
    <Form form={form} onReload={onReload} explain={explain}>
      <fieldset class="rights" aria-label={text.rightsOf(roleName(role))}>
        {policy.rights.map(right => {
          const source = own.includes(right) ? undefined : sourceOf(policy, role, right);
          return (
            <label key={right} class="check">
              <input
                type="checkbox"
                checked={!!source || rights.includes(right)}
                disabled={!!source}
                onChange={event => toggle(right, event.currentTarget.checked)}
              />
              <span>
                {rightName(right)}
                <small>
                  {right}
                  {source && `, ${source.role === role ? text.byWildcard : text.from(roleName(source.role))}`}
                </small>
              </span>
            </label>
          );
        })}
      </fieldset>
    </Form>
  );
}

interface AddProps {
  policy: Policy;
  role: string;
  onAdded: (rule: Rule) => Promise<void>;
  onClose: () => void;
}

function AddRule({ policy, role, onAdded, onClose }: AddProps) {
  const regions = ['*', ...(useLoad(loadRegions).data ?? []), 'global'];
  const form = useForm({ role, resource: policy.rights[0]!, region: '*' }, async values => {
    const body = ruleFor(values.role.trim(), values.resource, values.region);
    await onAdded(await call('post', '/v1/policies', { body }));
    onClose();
  });
  const wildcards = new Set(policy.rights.map(right => right.replace(/:.*/, ':*')));
  const rights = [...policy.rights, ...wildcards, '*:read', '*:*'];
  return (
    <Dialog title={text.add} onClose={onClose}>
      <Form form={form} explain={explain} actions={<Cancel onClose={onClose} />}>
        <TextField {...form.field('role')} label={text.role} hint={text.roleHint} required maxLength={64} />
        <SelectField
          {...form.field('resource')}
          label={text.right}
          options={rights.map(one => [one, rightName(one)] as const)}
        />
        <SelectField
          {...form.field('region')}
          label={text.region}
          options={regions.map(one => [one, regionName(one)] as const)}
        />
      </Form>
    </Dialog>
  );
}

mountOffice(title, function Page() {
  const loaded = useLoad(loadPolicy);
  const [role, setRole] = useState('employee');
  const [isAdding, setAdding] = useState(false);
  const [removed, setRemoved] = useState<Rule>();
  // The check boxes begin again after each reading, but not while they are being saved.
  const [readings, setReadings] = useState(0);
  const reload = () => loaded.reload().then(() => setReadings(count => count + 1));
  const content = (policy: Policy) => {
    const roles = new Set([...Object.keys(roleText.names), ...policy.items.map(rule => rule.role), role]);
    const special = policy.items.filter(rule => rule.role === role && !isPlain(rule));
    return (
      <>
        <div class="filters">
          <SelectField
            label={text.role}
            name="shown"
            value={role}
            options={[...roles].map(one => [one, roleName(one)] as const)}
            onChange={setRole}
          />
        </div>
        <div class="stack">
          {special.length > 0 && (
            <section class="panel">
              <h2>{text.special}</h2>
              <Table label={text.special} heads={[text.right, text.region, ACTIONS]}>
                {special.map(rule => (
                  <tr key={keyOf(rule)}>
                    <td>{rightName(rightOf(rule))}</td>
                    <td>{regionName(rule.region)}</td>
                    <td class="row-actions">
                      <RowButton of={rightName(rightOf(rule))} danger onClick={() => setRemoved(rule)}>
                        {staff.form.remove}
                      </RowButton>
                    </td>
                  </tr>
                ))}
              </Table>
            </section>
          )}
          <section key="rights" class="panel">
            <h2>{text.rightsOf(roleName(role))}</h2>
            <Rights
              key={`${role} ${readings}`}
              policy={policy}
              role={role}
              onChange={next => loaded.update(() => next)}
              onReload={reload}
            />
          </section>
        </div>
      </>
    );
  };
  return (
    <>
      <PageHead title={title} lead={text.lead}>
        {loaded.data && <Button onClick={() => setAdding(true)}>{text.add}</Button>}
      </PageHead>
      <Loaded of={loaded}>{content}</Loaded>
      {isAdding && loaded.data && (
        <AddRule
          policy={loaded.data}
          role={role}
          onAdded={rule => reload().then(() => setRole(rule.role))}
          onClose={() => setAdding(false)}
        />
      )}
      {removed && (
        <Confirm
          title={text.removeTitle}
          action={staff.form.remove}
          explain={explain}
          onConfirm={() => call('delete', '/v1/policies', { body: removed }).then(reload)}
          onClose={() => setRemoved(undefined)}
        >
          {roleName(removed.role)}: {rightName(rightOf(removed))}, {regionName(removed.region)}
        </Confirm>
      )}
    </>
  );
});
