// Where links in mails lead: `/account/verify?token=…` and `/account/reset?token=…`. Opening the page changes nothing,
// because mail programs open links by themselves.

import { useState } from 'preact/hooks';

import { call } from '../../api/client.ts';
import { renew } from '../../api/session.ts';
import { account as text } from '../../text/account.ts';
import { ui } from '../../text/ui.ts';
import { Button } from '../../ui/button.tsx';
import { Field } from '../../ui/field.tsx';
import { useSubmit } from '../../ui/hooks.ts';
import { mount, setTitle } from '../../ui/mount.tsx';
import { ProblemNote } from '../../ui/problem.tsx';
import { unconfirmedWish } from '../waiting/unconfirmed.ts';

const isReset = location.pathname.endsWith('/reset');
const token = new URLSearchParams(location.search).get('token') ?? '';
// Removes the token from the address bar and the history.
history.replaceState(null, '', location.pathname);

function MailLink() {
  const [password, setPassword] = useState('');
  const [done, setDone] = useState(false);
  const { busy, problem, run } = useSubmit(async () => {
    if (isReset) await call('post', '/v1/auth/password/reset', { body: { token, password } });
    else await call('post', '/v1/auth/email/verify', { body: { token } });
    // A signed-in account gets its guests' orders with a new token. After a failure that only takes longer.
    if (!isReset) await renew().catch(() => undefined);
    setDone(true);
    const wish = unconfirmedWish();
    if (wish && !isReset) location.replace(`/waiting/${wish.show}`);
  });
  const title = isReset ? text.resetTitle : text.verifyTitle;
  setTitle(title);
  if (done) {
    return (
      <article class="narrow">
        <h1>{text.done}</h1>
        <p role="status">{isReset ? text.resetDone : text.verifyDone}</p>
        <p class="actions">
          <a class="button primary" href={isReset ? '/sign-in' : '/'}>
            {isReset ? ui.signIn : ui.toFilms}
          </a>
        </p>
      </article>
    );
  }
  return (
    <article class="narrow">
      <h1>{title}</h1>
      {!isReset && <p>{text.verifyHint}</p>}
      <form onSubmit={run}>
        {isReset && (
          <Field
            label={text.newPassword}
            name="password"
            type="password"
            value={password}
            onText={setPassword}
            autocomplete="new-password"
            required
            minLength={10}
            maxLength={256}
            hint={text.passwordHint}
            problem={problem}
          />
        )}
        <ProblemNote problem={problem} />
        <Button type="submit" primary busy={busy}>
          {isReset ? text.setPassword : text.confirm}
        </Button>
      </form>
    </article>
  );
}

mount(MailLink);
