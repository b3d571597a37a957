import { call } from '../../api/client.ts';
import { signOut } from '../../api/session.ts';
import type { User } from '../../api/types.ts';
import { account as text } from '../../text/account.ts';
import { guest as guestText } from '../../text/guest.ts';
import { Button } from '../../ui/button.tsx';
import { useLoad, useSubmit } from '../../ui/hooks.ts';
import { mount, setTitle } from '../../ui/mount.tsx';
import { ProblemPage } from '../../ui/problem.tsx';
import { SignedIn } from '../../ui/signed-in.tsx';
import { toast } from '../../ui/toast.tsx';
import { NeedsSecondFactor } from '../sign-in/needs-second-factor.tsx';
import { Consents } from './consents.tsx';
import { Deletion } from './deletion.tsx';
import { FirstPassword } from './first-password.tsx';
import { OwnData } from './own-data.tsx';
import { Password } from './password.tsx';
import { Phone } from './phone.tsx';
import { Profile } from './profile.tsx';
import { SecondFactor } from './second-factor.tsx';
import { Sessions } from './sessions.tsx';
import { Teams } from './teams.tsx';

function Account() {
  const { data: user, problem, reload, update } = useLoad(() => call('get', '/v1/me'));
  const show = (user: User) => update(() => user);
  const leave = useSubmit(async () => {
    await signOut();
    location.assign('/');
  });
  if (problem && !user) return <ProblemPage problem={problem} retry={reload} />;
  if (!user) return <div class="loading" />;
  return (
    <article class="account">
      <header class="section-head">
        <h1>{text.title}</h1>
        <Button busy={leave.busy} onClick={leave.run}>
          {text.signOut}
        </Button>
      </header>
      <NeedsSecondFactor />
      <Profile user={user} onChange={show} />
      <Phone user={user} onChange={show} />
      {user.guest ? (
        <section>
          <h2>{text.password}</h2>
          <FirstPassword
            email={user.email ?? ''}
            onDone={user => {
              show(user);
              toast(guestText.done);
            }}
          />
        </section>
      ) : (
        <Password username={user.email ?? ''} />
      )}
      {!user.guest && <SecondFactor user={user} onChange={show} />}
      {user.roles.some(({ company_id }) => company_id) && <Teams user={user} onLeft={reload} />}
      {/* Turning the second factor on ends the other sessions. */}
      <Sessions key={String(user.second_factor)} />
      <Consents />
      <OwnData />
      <Deletion user={user} />
    </article>
  );
}

setTitle(text.title);
mount(() => (
  <SignedIn title={text.title}>
    <Account />
  </SignedIn>
));
