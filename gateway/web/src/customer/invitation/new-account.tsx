import { useRef, useState } from 'preact/hooks';

import { call } from '../../api/client.ts';
import { Problem } from '../../api/problem.ts';
import { signIn } from '../../api/session.ts';
import { account } from '../../text/account.ts';
import { invitation as text } from '../../text/invitation.ts';
import { ui } from '../../text/ui.ts';
import { Button } from '../../ui/button.tsx';
import { Field } from '../../ui/field.tsx';
import { useSubmit } from '../../ui/hooks.ts';
import { ProblemNote } from '../../ui/problem.tsx';
import { usernameFor } from '../sign-in/username.ts';

export function NewAccount({ token, email, onDone }: { token: string; email: string; onDone: () => void }) {
  const [name, setName] = useState('');
  const [username, setUsername] = useState(() => usernameFor(email, 0));
  const [password, setPassword] = useState('');
  // If signing in fails, the token is used up, so the next attempt only signs in.
  const isCreated = useRef(false);
  const { busy, problem, run } = useSubmit(async () => {
    if (!isCreated.current) {
      const body = { token, name, username, password };
      await call('post', '/v1/auth/invitations/sign-up', { body }).catch((error: unknown) => {
        if (!(error instanceof Problem)) throw error;
        const errors = error.code === 'username-taken' ? [{ field: 'username', message: text.usernameTaken }] : [];
        throw error.code === 'invalid-request' ? error : new Problem(error.status, { ...error.members, errors });
      });
      isCreated.current = true;
    }
    await signIn({ username: email, password });
    onDone();
  });
  return (
    <form onSubmit={event => void run(event)}>
      <Field
        label={text.name}
        name="name"
        value={name}
        onText={setName}
        autocomplete="name"
        required
        maxLength={100}
        problem={problem}
      />
      <Field
        label={text.username}
        name="username"
        value={username}
        onText={setUsername}
        autocomplete="username"
        required
        minLength={3}
        maxLength={32}
        hint={text.usernameHint}
        problem={problem}
      />
      <Field
        label={ui.password}
        name="password"
        type="password"
        value={password}
        onText={setPassword}
        autocomplete="new-password"
        required
        minLength={10}
        maxLength={256}
        hint={account.passwordHint}
        problem={problem}
      />
      <ProblemNote problem={problem} />
      <Button type="submit" primary busy={busy}>
        {text.create}
      </Button>
    </form>
  );
}
