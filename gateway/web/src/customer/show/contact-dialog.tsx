import { useState } from 'preact/hooks';

import { continueAsGuest } from '../../api/session.ts';
import { address as text } from '../../text/address.ts';
import { ui } from '../../text/ui.ts';
import { Button } from '../../ui/button.tsx';
import { Dialog } from '../../ui/dialog.tsx';
import { signInAddress } from '../../ui/frame.tsx';
import { useSubmit } from '../../ui/hooks.ts';
import { EmailField, NameField } from '../../ui/person-fields.tsx';
import { ProblemNote } from '../../ui/problem.tsx';
import { TypoHint } from '../address/typo-hint.tsx';

/** Asks where the tickets go. An account is possible but not needed. */
export function ContactDialog({ onDone, onClose }: { onDone: () => void; onClose: () => void }) {
  const [name, setName] = useState('');
  const [email, setEmail] = useState('');
  const { busy, problem, run } = useSubmit(async () => {
    await continueAsGuest(email.trim(), name.trim());
    onDone();
  });
  return (
    <Dialog title={text.contactTitle} onClose={onClose}>
      <form onSubmit={run}>
        <NameField value={name} onText={setName} problem={problem} />
        <EmailField value={email} onText={setEmail} problem={problem} hint={text.emailHint} />
        <TypoHint email={email} onTake={setEmail} />
        <ProblemNote problem={problem} />
        <Button type="submit" primary busy={busy}>
          {text.continue}
        </Button>
        <p class="soft">
          {text.haveAccount} <a href={signInAddress()}>{ui.signIn}</a>
        </p>
      </form>
    </Dialog>
  );
}
