// Where the link of `marquee init` leads: `/setup#TOKEN`. The token is in the fragment, which reaches no proxy's log.

import { useRef, useState } from 'preact/hooks';

import { call } from '../../api/client.ts';
import { signIn } from '../../api/session.ts';
import { account } from '../../text/account.ts';
import { firstAdmin as text } from '../../text/first-admin.ts';
import { addProblems } from '../../text/problems.ts';
import { ui } from '../../text/ui.ts';
import { Button } from '../../ui/button.tsx';
import { Field } from '../../ui/field.tsx';
import { useSubmit } from '../../ui/hooks.ts';
import { mount, setTitle } from '../../ui/mount.tsx';
import { ProblemNote } from '../../ui/problem.tsx';

const token = location.hash.slice(1);

function Ended() {
  return (
    <section class="empty">
      <h1>{text.ended}</h1>
      <p>{text.endedHint}</p>
      <p class="actions">
        <a class="button" href="/staff">
          {text.signIn}
        </a>
      </p>
    </section>
  );
}

function FirstAdmin() {
  const [admin, setAdmin] = useState({ name: '', email: '', username: '', password: '' });
  // If signing in fails, the token is used up, so the next attempt only signs in.
  const isCreated = useRef(false);
  const { busy, problem, run } = useSubmit(async () => {
    if (!isCreated.current) await call('post', '/v1/auth/first-admin', { body: { token, ...admin } });
    isCreated.current = true;
    await signIn({ username: admin.email, password: admin.password });
    location.replace('/staff');
  });
  if (!token || problem?.code === 'invalid-setup-token') return <Ended />;
  const field = (name: keyof typeof admin) => ({
    name,
    value: admin[name],
    onText: (value: string) => setAdmin(before => ({ ...before, [name]: value })),
    required: true,
    problem,
  });
  return (
    <article class="narrow first-admin">
      <h1>{text.title}</h1>
      <p class="soft">{text.intro}</p>
      <form onSubmit={event => void run(event)}>
        <Field {...field('name')} label={text.name} autocomplete="name" maxLength={100} />
        <Field {...field('email')} label={ui.email} type="email" autocomplete="email" maxLength={254} />
        <Field {...field('username')} label={text.username} autocomplete="username" minLength={3} maxLength={32} />
        <Field
          {...field('password')}
          label={ui.password}
          type="password"
          autocomplete="new-password"
          minLength={10}
          maxLength={256}
          hint={account.passwordHint}
        />
        <ProblemNote problem={problem} />
        <Button type="submit" primary busy={busy}>
          {text.create}
        </Button>
      </form>
    </article>
  );
}

// Opening the whole link after a part of it does not load the page again.
addEventListener('hashchange', () => {
  if (!document.getElementById(location.hash.slice(1))) location.reload();
});
addProblems(text.byCode);
setTitle(text.title);
mount(FirstAdmin);
