// Where the link of an invitation leads: `/account/invitation?token=…`. Opening the page changes nothing, because mail
// programs open links by themselves.

import { useState } from 'preact/hooks';

import { call } from '../../api/client.ts';
import { Problem } from '../../api/problem.ts';
import { renew, signOut, visitor } from '../../api/session.ts';
import { store, stored } from '../../api/storage.ts';
import { invitation as text } from '../../text/invitation.ts';
import { addProblems } from '../../text/problems.ts';
import { Button } from '../../ui/button.tsx';
import { useLoad, useStore, useSubmit } from '../../ui/hooks.ts';
import { mount, setTitle } from '../../ui/mount.tsx';
import { ProblemNote, ProblemPage } from '../../ui/problem.tsx';
import { TeamRoles } from '../account/team-roles.tsx';
import { Forgot } from '../sign-in/forgot.tsx';
import { SignIn } from '../sign-in/sign-in.tsx';
import { NewAccount } from './new-account.tsx';

addProblems(text.byCode);

// The token leaves the address bar and the history, but survives a reload of this tab.
const token = new URLSearchParams(location.search).get('token') ?? stored<string>('sessionStorage', 'invitation') ?? '';
store('sessionStorage', 'invitation', token);
history.replaceState(null, '', location.pathname);

function startWork(): void {
  store('sessionStorage', 'invitation', undefined);
  location.assign('/staff');
}

function Accept({ username }: { username: string }) {
  const join = useSubmit(async () => {
    await call('post', '/v1/auth/invitations/accept', { body: { token } }).catch((error: unknown) => {
      // No field of this page has the token.
      throw error instanceof Problem ? new Problem(error.status, { ...error.members, errors: [] }) : error;
    });
    // The staff pages need a token with the new roles. After a failure, their first request gets it.
    await renew().catch(() => undefined);
    startWork();
  });
  const leave = useSubmit(signOut);
  return (
    <>
      <p>{text.signedInAs(username)}</p>
      <ProblemNote problem={join.problem} />
      <p class="actions">
        <Button primary busy={join.busy} onClick={() => void join.run()}>
          {text.accept}
        </Button>
        <Button busy={leave.busy} onClick={() => void leave.run()}>
          {text.otherAccount}
        </Button>
      </p>
    </>
  );
}

function Ways({ email }: { email: string }) {
  const person = useStore(visitor);
  const [way, setWay] = useState<'up' | 'in' | 'forgot'>('up');
  // Somebody who signs up is signed in for a moment before the page changes.
  const [isDone, setDone] = useState(false);
  const done = () => {
    setDone(true);
    startWork();
  };
  if (isDone) return <div class="loading" />;
  if (person && !person.guest) return <Accept username={person.username} />;
  return (
    <>
      {way === 'up' && <NewAccount token={token} email={email} onDone={done} />}
      {way === 'in' && <SignIn onDone={() => setWay('up')} onForgot={() => setWay('forgot')} />}
      {way === 'forgot' && <Forgot />}
      <p class="actions">
        <button type="button" class="link" onClick={() => setWay(way === 'in' ? 'up' : 'in')}>
          {way === 'in' ? text.noAccount : text.haveAccount}
        </button>
      </p>
    </>
  );
}

function Invitation() {
  const { data, problem, reload } = useLoad(() => call('post', '/v1/auth/invitations/read', { body: { token } }));
  if (problem?.status === 422) {
    return (
      <section class="empty">
        <h1>{text.ended}</h1>
        <p>{text.endedHint}</p>
        <p class="actions">
          <a class="button" href="/staff">
            {text.toStaff}
          </a>
        </p>
      </section>
    );
  }
  if (!data) return problem ? <ProblemPage problem={problem} retry={() => void reload()} /> : <div class="loading" />;
  return (
    <article class="narrow invitation">
      <h1>{text.join(data.company_name)}</h1>
      <p>{data.invited_by_name ? text.invitedBy(data.invited_by_name, data.email) : text.invited(data.email)}</p>
      <TeamRoles roles={data.roles} />
      <p class="soft">
        {text.shares} {data.requires_second_factor && text.secondFactor}
      </p>
      <Ways email={data.email} />
    </article>
  );
}

setTitle(text.title);
mount(Invitation);
