import { useState } from 'preact/hooks';

import { once } from '../../api/attempt.ts';
import { call } from '../../api/client.ts';
import type { components } from '../../api/schema.d.ts';
import { continueAsGuest, visitor } from '../../api/session.ts';
import { store, stored } from '../../api/storage.ts';
import type { CinemaDetails } from '../../api/types.ts';
import { gifts as text } from '../../text/gifts.ts';
import { Button } from '../../ui/button.tsx';
import { Field } from '../../ui/field.tsx';
import { useSubmit } from '../../ui/hooks.ts';
import { decimalsOf, money } from '../../ui/money.ts';
import { ProblemNote } from '../../ui/problem.tsx';
import { TypoHint } from '../address/typo-hint.tsx';
import { Card } from './card.tsx';

/** `choice` is the position among the suggested amounts, or the one after them for the `typed` amount. */
const EMPTY = { choice: 1, typed: '', isSent: false, recipient: '', name: '', message: '' };

interface Props {
  cinema: CinemaDetails;
  offer: components['schemas']['GiftCardOffer'];
}

export function GiftForm({ cinema, offer: { min, max, suggested, by_mail } }: Props) {
  // Stored until the order is paid, so that the buyer can return and change it.
  const [draft, setDraft] = useState(stored<typeof EMPTY>('sessionStorage', 'gift') ?? EMPTY);
  const [email, setEmail] = useState('');
  const change = (part: Partial<typeof EMPTY>) => setDraft(before => ({ ...before, ...part }));
  const { choice, typed, isSent, recipient, name, message } = draft;
  const unit = 10 ** decimalsOf(min.currency);
  const amount = suggested[choice] ?? { ...min, amount: Math.round(Number(typed) * unit) };
  const body = { amount, message, ...(isSent && { recipient_email: recipient.trim(), sender_name: name }) };
  const { busy, problem, run } = useSubmit(async () => {
    if (!visitor.value) await continueAsGuest(email.trim(), name.trim());
    store('sessionStorage', 'gift', draft);
    const order = await once(`gift.${cinema.id}`, body, key =>
      call('post', '/v1/cinemas/{id}/gift-card-orders', { path: { id: cinema.id }, body, key }),
    );
    location.assign(`/gift-orders/${order.reservation_id}`);
  });
  const hasLink = problem?.errors.some(({ field }) => field === 'message' || field === 'sender_name');
  return (
    <form onSubmit={run}>
      <Card cinema={cinema.name} gift={{ amount: amount.amount > 0 ? amount : undefined }} />
      <fieldset class="amounts">
        <legend>{text.amount}</legend>
        {[...suggested.map(money), text.other].map((label, at) => (
          <label key={label} class="button">
            <input type="radio" name="choice" checked={at === choice} onChange={() => change({ choice: at })} />
            {label}
          </label>
        ))}
      </fieldset>
      {!suggested[choice] && (
        <Field
          label={text.otherAmount(min.currency)}
          hint={text.range(money(min), money(max))}
          name="amount"
          type="number"
          inputMode="numeric"
          required
          min={min.amount / unit}
          max={max.amount / unit}
          value={typed}
          onText={typed => change({ typed })}
          problem={problem}
        />
      )}
      {by_mail && (
        <fieldset>
          <legend>{text.delivery}</legend>
          {[false, true].map(sends => (
            <label key={sends}>
              <input
                type="radio"
                name="delivery"
                checked={sends === isSent}
                onChange={() => change({ isSent: sends })}
              />
              {sends ? text.toOther : text.toMe}
            </label>
          ))}
        </fieldset>
      )}
      {isSent && (
        <>
          <Field
            label={text.recipient}
            hint={text.recipientHint}
            name="recipient_email"
            type="email"
            autocomplete="off"
            required
            maxLength={254}
            value={recipient}
            onText={recipient => change({ recipient })}
            problem={problem}
          />
          <TypoHint email={recipient} onTake={recipient => change({ recipient })} />
        </>
      )}
      <div class="field">
        <label for="message">{text.message}</label>
        <textarea
          id="message"
          rows={3}
          maxLength={300}
          value={message}
          onInput={event => change({ message: event.currentTarget.value })}
        />
      </div>
      {(isSent || !visitor.value) && (
        <Field
          label={text.yourName}
          name="name"
          autocomplete="name"
          required
          pattern=".*\S.*"
          maxLength={60}
          value={name}
          onText={name => change({ name })}
          problem={problem}
        />
      )}
      {!visitor.value && (
        <>
          <Field
            label={text.yourEmail}
            name="email"
            type="email"
            autocomplete="email"
            required
            maxLength={254}
            value={email}
            onText={setEmail}
            problem={problem}
          />
          <TypoHint email={email} onTake={setEmail} />
        </>
      )}
      {hasLink ? (
        <p class="notice bad" role="alert">
          {text.noLinks}
        </p>
      ) : (
        <ProblemNote problem={problem} />
      )}
      <Button type="submit" primary busy={busy}>
        {text.continue}
      </Button>
    </form>
  );
}
