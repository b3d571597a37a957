import { useState } from 'preact/hooks';

import { callAt } from '../../api/client.ts';
import type { Reservation } from '../../api/types.ts';
import { address as text } from '../../text/address.ts';
import { useLoad } from '../../ui/hooks.ts';
import { CorrectionDialog } from './correction-dialog.tsx';
import { TypoHint } from './typo-hint.tsx';

/** Where the tickets go. Absent while accounts cannot be read, because paying does not depend on them. */
export function Address({ reservation }: { reservation: Reservation }) {
  const { data: user, update } = useLoad(() => callAt('', 'get', '/v1/me', {}));
  const [draft, setDraft] = useState<string>();
  if (!user?.email || user.id !== reservation.customer_id) return null;
  const isPaid = reservation.status === 'paid';
  // Staff may have given this order an address of its own.
  const email = (user.guest && reservation.contact_email) || user.email;
  const canCorrect = user.guest && email === user.email && !(isPaid && user.email_verified);
  return (
    <>
      <p>
        {isPaid ? text.sentTo : text.goesTo} <strong>{email}</strong>{' '}
        {canCorrect && (
          <button type="button" class="link" onClick={() => setDraft(email)}>
            {text.correct}
          </button>
        )}
      </p>
      {canCorrect && !user.email_verified && <TypoHint email={email} onTake={setDraft} />}
      {draft !== undefined && (
        <CorrectionDialog
          reservation={reservation}
          name={user.name}
          draft={draft}
          present={email}
          onChanged={email => update(user => ({ ...user, email }))}
          onClose={() => setDraft(undefined)}
        />
      )}
    </>
  );
}
