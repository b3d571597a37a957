// The companies in which the account has roles, and leaving one.

import { useState } from 'preact/hooks';

import { call } from '../../api/client.ts';
import { renew } from '../../api/session.ts';
import type { User } from '../../api/types.ts';
import { addProblems } from '../../text/problems.ts';
import { roles as text } from '../../text/roles.ts';
import { Button } from '../../ui/button.tsx';
import { Dialog } from '../../ui/dialog.tsx';
import { useLoad } from '../../ui/hooks.ts';
import { ProblemNote } from '../../ui/problem.tsx';
import { ConfirmationField, useConfirmed } from './confirmation.tsx';
import { TeamRoles } from './team-roles.tsx';

addProblems({ 'last-owner': text.lastOwner });

export function Teams({ user, onLeft }: { user: User; onLeft: () => Promise<void> }) {
  const { data, problem, reload } = useLoad(() => call('get', '/v1/me/teams'));
  const [leaving, setLeaving] = useState<{ company_id: string; company_name: string }>();
  const leave = useConfirmed(async body => {
    await call('delete', '/v1/me/teams/{id}', { path: { id: leaving!.company_id }, body });
    // The links of the page follow the roles in the token.
    await renew();
    setLeaving(undefined);
    await Promise.all([reload(), onLeft()]);
  });
  const close = () => {
    setLeaving(undefined);
    leave.setPassword('');
    leave.reset();
  };
  return (
    <section>
      <h2>{text.teams}</h2>
      <ProblemNote problem={problem} />
      <div class="teams">
        {data?.items.map(team => (
          <div key={team.company_id}>
            <div>
              <h3>{team.company_name}</h3>
              <TeamRoles roles={team.roles} />
            </div>
            <Button aria-label={`${text.leave}: ${team.company_name}`} onClick={() => setLeaving(team)}>
              {text.leave}
            </Button>
          </div>
        ))}
      </div>
      {leaving && (
        <Dialog title={text.leaveTitle(leaving.company_name)} onClose={close}>
          <form onSubmit={event => void leave.run(event)}>
            <p class="field">{text.leaveHint}</p>
            <ConfirmationField user={user} confirmation={leave} />
            <ProblemNote problem={leave.problem} />
            <p class="actions">
              <Button type="submit" primary busy={leave.busy}>
                {text.leaveTeam}
              </Button>
              <Button onClick={close}>{text.stay}</Button>
            </p>
          </form>
        </Dialog>
      )}
    </section>
  );
}
