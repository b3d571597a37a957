// The till, card payments and mail. The operator connects the last two; a manager sees their state and tries them.

import type { ComponentChildren } from 'preact';
import { useState } from 'preact/hooks';

import { call } from '../../api/client.ts';
import { setUp as text } from '../../text/set-up.ts';
import { Button } from '../../ui/button.tsx';
import { type Loaded, useLoad, useSubmit } from '../../ui/hooks.ts';
import { Note } from '../frame/note.tsx';
import { markTried } from '../today/steps.ts';
import { readTill, TillForm } from './till-form.tsx';

interface PanelProps<T> {
  id: string;
  title: string;
  of: Loaded<T>;
  children: (data: T) => ComponentChildren;
}

/** One service that is away leaves the others usable. */
function Panel<T>({ id, title, of, children }: PanelProps<T>) {
  return (
    <section class="panel" id={id}>
      <h2>{title}</h2>
      {of.data ? children(of.data) : of.problem ? <Note problem={of.problem} /> : <div class="loading short" />}
    </section>
  );
}

export function Till({ cinema }: { cinema: string }) {
  const till = useLoad(() => readTill(cinema));
  return (
    <Panel id="till" title={text.till} of={till}>
      {first => <TillForm cinema={cinema} first={first} />}
    </Panel>
  );
}

interface Result {
  isGood: boolean;
  message: string;
}

function Trial({ action, run }: { action: string; run: () => Promise<Result> }) {
  const [result, setResult] = useState<Result>();
  const trial = useSubmit(async () => {
    setResult(undefined);
    setResult(await run());
  });
  return (
    <>
      <p class="actions">
        <Button busy={trial.busy} onClick={trial.run}>
          {action}
        </Button>
      </p>
      <div role="status">{result && <p class={result.isGood ? 'notice' : 'notice bad'}>{result.message}</p>}</div>
      <Note problem={trial.problem} />
    </>
  );
}

export function Payments({ cinema }: { cinema: string }) {
  const path = { id: cinema };
  const setUp = useLoad(() => call('get', '/v1/cinemas/{id}/payment-account', { path }));
  const check = async () => {
    const { outcome, forbidden } = await call('post', '/v1/cinemas/{id}/payment-account/check', { path });
    if (outcome === 'works') markTried('payments');
    return { isGood: outcome === 'works', message: `${text.keyOutcomes[outcome]} ${forbidden.join(', ')}` };
  };
  return (
    <Panel id="payments" title={text.payments} of={setUp}>
      {({ provider, account, is_live }) =>
        account ? (
          <>
            <p>{provider === 'test' ? text.simulated : (is_live ? text.stripeLive : text.stripeTest)(account)}</p>
            <Trial action={text.checkKey} run={check} />
          </>
        ) : (
          <p>{text.noAccount}</p>
        )
      }
    </Panel>
  );
}

export function Mail() {
  const setUp = useLoad(() => call('get', '/v1/mail'));
  const send = async () => {
    const { outcome, to, reason } = await call('post', '/v1/mail/test');
    const isGood = outcome === 'sent';
    if (isGood) markTried('mail');
    const words = isGood && setUp.data?.delivery === 'folder' ? text.inFolder : text.mailOutcomes[outcome];
    return { isGood, message: words(to ?? '') + (reason ? ` (${reason})` : '') };
  };
  return (
    <Panel id="mail" title={text.mail} of={setUp}>
      {({ delivery, from }) => (
        <>
          <p>{text.deliveries[delivery](from)}</p>
          {delivery !== 'off' && <Trial action={text.sendTest} run={send} />}
        </>
      )}
    </Panel>
  );
}
