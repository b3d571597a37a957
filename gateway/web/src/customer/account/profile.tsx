import { useId, useState } from 'preact/hooks';

import { call } from '../../api/client.ts';
import type { User } from '../../api/types.ts';
import { account as text } from '../../text/account.ts';
import { type Language, languageOf, languages } from '../../text/language.ts';
import { Button } from '../../ui/button.tsx';
import { useSubmit } from '../../ui/hooks.ts';
import { EmailField, NameField } from '../../ui/person-fields.tsx';
import { ProblemNote } from '../../ui/problem.tsx';
import { toast } from '../../ui/toast.tsx';
import { ConfirmationField, useConfirmed } from './confirmation.tsx';

export function Profile({ user, onChange }: { user: User; onChange: (user: User) => void }) {
  const [name, setName] = useState(user.name);
  const [email, setEmail] = useState(user.email ?? '');
  const known = languageOf(user.language ?? '');
  const [language, setLanguage] = useState(known);
  const languageId = useId();
  const isNewEmail = email.trim() !== user.email;
  const save = useConfirmed(async proof => {
    const body = {
      name: name.trim(),
      ...(language !== known && { language }),
      ...(isNewEmail && { email: email.trim(), ...proof }),
    };
    onChange(await call('patch', '/v1/me', { body }));
    toast(text.saved);
  });
  const resend = useSubmit(async () => {
    await call('post', '/v1/auth/email/resend');
    toast(text.mailSent);
  });
  return (
    <section>
      <h2>{text.profile}</h2>
      {!user.email_verified && (
        <p class="notice">
          {text.notVerified}{' '}
          <Button busy={resend.busy} onClick={resend.run}>
            {text.resend}
          </Button>
        </p>
      )}
      <ProblemNote problem={resend.problem} />
      <form onSubmit={save.run}>
        <NameField value={name} onText={setName} problem={save.problem} />
        <EmailField value={email} onText={setEmail} problem={save.problem} />
        <div class="field">
          <label for={languageId}>{text.language}</label>
          <select
            id={languageId}
            value={language ?? ''}
            onChange={event => setLanguage(event.currentTarget.value as Language)}
          >
            {!language && <option value="">{text.noLanguage}</option>}
            {Object.entries(languages).map(([code, name]) => (
              <option key={code} value={code} lang={code}>
                {name}
              </option>
            ))}
          </select>
        </div>
        {isNewEmail && <ConfirmationField user={user} confirmation={save} />}
        <ProblemNote problem={save.problem} />
        <Button type="submit" busy={save.busy}>
          {text.save}
        </Button>
      </form>
    </section>
  );
}
