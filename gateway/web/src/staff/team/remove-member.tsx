import { useRef, useState } from 'preact/hooks';

import { call } from '../../api/client.ts';
import { visitor } from '../../api/session.ts';
import { useConfirmed } from '../../customer/account/confirmation.tsx';
import { staff } from '../../text/staff.ts';
import { team as text } from '../../text/team.ts';
import { Dialog } from '../../ui/dialog.tsx';
import { useLoad } from '../../ui/hooks.ts';
import { ChecksField } from '../frame/fields.tsx';
import { Form, ifMatch } from '../frame/form.tsx';
import { Loaded } from '../frame/table.tsx';
import { loadAdded } from './added.ts';
import { Cancel, OwnPassword } from './parts.tsx';
import { explain } from './roles.tsx';

interface Props {
  company: string;
  member: { id: string; name: string; version: number };
  onClose: (isRemoved: boolean) => void;
}

export function RemoveMember({ company, member, onClose }: Props) {
  const added = useLoad(() => loadAdded(company, member.id));
  const [ticked, setTicked] = useState<string[]>([]);
  // After a failure, the next attempt continues with what is left.
  const done = useRef(new Set<string>());
  const close = () => onClose(done.current.has(member.id));
  const form = useConfirmed(async body => {
    const request = { path: { id: company, user: member.id }, body, headers: ifMatch(member.version) };
    const removal = { id: member.id, end: () => call('delete', '/v1/companies/{id}/team/{user}', request) };
    for (const { id, end } of [removal, ...(added.data?.lasting.filter(one => ticked.includes(one.id)) ?? [])]) {
      if (!done.current.has(id)) await end();
      done.current.add(id);
    }
    close();
  });
  // Whoever leaves has no right to end anything afterwards.
  const isSelf = member.id === visitor.value?.id;
  return (
    <Dialog title={text.members.removeTitle(member.name)} onClose={close}>
      <Form
        class="removal"
        form={form}
        submit={staff.form.remove}
        explain={explain}
        actions={<Cancel onClose={close} />}
      >
        <p class="field">{text.members.removeHint}</p>
        <Loaded of={added}>
          {({ lasting, keys, isComplete }) => (
            <>
              {keys.length > 0 && <p class="field">{text.added.keys(keys.join(', '))}</p>}
              {lasting.length > 0 && (
                <ChecksField
                  name="ended"
                  label={text.added.title}
                  hint={isSelf ? text.added.ownHint : text.added.hint}
                  disabled={isSelf}
                  options={lasting.map(({ id, label }) => [id, label] as const)}
                  value={ticked}
                  onChange={setTicked}
                />
              )}
              {isComplete && !lasting.length && <p class="field soft">{text.added.none}</p>}
              {!isComplete && <p class="notice">{text.added.incomplete}</p>}
            </>
          )}
        </Loaded>
        <OwnPassword of={form} />
      </Form>
    </Dialog>
  );
}
