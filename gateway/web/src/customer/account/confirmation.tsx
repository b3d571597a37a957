// Changes that need the current password if the person signed in a while ago or on another network.

import { useEffect, useRef, useState } from 'preact/hooks';

import type { User } from '../../api/types.ts';
import { account as text } from '../../text/account.ts';
import { Field } from '../../ui/field.tsx';
import { type Submission, useSubmit } from '../../ui/hooks.ts';
import { needsPassword, refusalOf } from './refusal.ts';

export interface Confirmation extends Submission {
  /** Whether the API has asked for the password. */
  isRequired: boolean;
  password: string;
  setPassword: (password: string) => void;
}

/** Like `useSubmit`. `work` gets the fields to add to the request: none until the API has asked for the password. */
export function useConfirmed(work: (proof: { current_password?: string }) => Promise<unknown>): Confirmation {
  const [isRequired, ask] = useState(false);
  const [password, setPassword] = useState('');
  const submission = useSubmit(async () => {
    try {
      await work(password ? { current_password: password } : {});
    } catch (error) {
      if (needsPassword(error)) ask(true);
      throw error;
    }
    ask(false);
    setPassword('');
  });
  const problem = refusalOf(submission.problem, text.wrongPassword);
  return { ...submission, problem, isRequired, password, setPassword };
}

/** The password field, once the API has asked for it. Guests have no password and are prompted to set one. */
export function ConfirmationField({ user, confirmation }: { user: User; confirmation: Confirmation }) {
  if (!confirmation.isRequired) return null;
  if (user.guest) {
    return (
      <p class="notice" role="alert">
        {text.passwordFirst}
      </p>
    );
  }
  return <PasswordField user={user} confirmation={confirmation} />;
}

function PasswordField({ user, confirmation }: { user: User; confirmation: Confirmation }) {
  const place = useRef<HTMLDivElement>(null);
  useEffect(() => place.current!.querySelector<HTMLInputElement>('[type=password]')!.focus(), []);
  return (
    <div ref={place}>
      {/* Password managers need to know whose password it is. */}
      <input type="text" autocomplete="username" value={user.email ?? ''} readOnly hidden />
      <Field
        label={text.currentPassword}
        name="current_password"
        type="password"
        value={confirmation.password}
        onText={confirmation.setPassword}
        autocomplete="current-password"
        required
        maxLength={256}
        hint={text.confirmHint}
        problem={confirmation.problem}
      />
    </div>
  );
}
