// A reservation that is not paid yet.

import { useState } from 'preact/hooks';

import { call } from '../../api/client.ts';
import { stored } from '../../api/storage.ts';
import type { Payment, Reservation, Show } from '../../api/types.ts';
import { booking as text } from '../../text/booking.ts';
import { Button } from '../../ui/button.tsx';
import type { Deadline } from '../../ui/deadline.ts';
import { useSubmit } from '../../ui/hooks.ts';
import { lazy } from '../../ui/lazy.tsx';
import { LegalLinks } from '../../ui/legal-links.tsx';
import { ProblemNote } from '../../ui/problem.tsx';
import { shop } from '../../ui/shop.ts';
import { NewsConsent, saveConsent } from '../news/consent.tsx';
import { Address } from './address.tsx';
import { CodeButton } from './code-button.tsx';
import { Countdown } from './countdown.tsx';
import { Due } from './due.tsx';
import { Order } from './order.tsx';
import { Pay } from './pay.tsx';
import { Seats } from './seats.tsx';
import { usePending } from './use-pending.ts';

const Kept = lazy(async () => (await import('./counter.tsx')).Kept);
const CounterChoice = lazy(async () => (await import('./counter.tsx')).CounterChoice);

interface Props {
  reservation: Reservation;
  /** The show, if it has terms. */
  offer: Show | undefined;
  pending: Payment | undefined;
  isTest: boolean;
  /** The cinema takes no payments online. */
  isCounterOnly: boolean;
  payments: Payment[];
  deadline: Deadline;
  reload: () => Promise<void>;
}

export function Held({ reservation, offer, pending, isTest, isCounterOnly, payments, deadline, reload }: Props) {
  const { id, show_id, seats } = reservation;
  const action = usePending(pending?.id, reload);
  const giveBack = useSubmit(async () => {
    await call('post', '/v1/reservations/{id}/cancel', { path: { id }, body: {} });
    await reload();
  });
  const [wantsNews, setWantsNews] = useState(false);
  const onBook = async () => {
    if (wantsNews) await saveConsent(reservation.show.cinema_id);
  };
  const paysHere = !isCounterOnly || !reservation.due.amount;
  const names = seats.map(({ seat }) => seat);
  const suggested = stored<{ seats: string[] }>('sessionStorage', `suggested.${id}`)?.seats ?? names;
  const isOther = !reservation.show.free_seating && suggested.some(seat => !names.includes(seat));
  return (
    <>
      {!pending
        && (reservation.pay_at_counter ? (
          <Kept reservation={reservation} isOnlyWay={isCounterOnly} deadline={deadline} onEnd={reload} />
        ) : (
          <Countdown deadline={deadline} onEnd={reload} />
        ))}
      {isOther && <p class="notice">{text.otherSeats(suggested, names)}</p>}
      <Seats reservation={reservation} />
      <Order reservation={reservation} terms={offer?.terms} onChange={pending ? undefined : reload}>
        <Due reservation={reservation} payments={payments} />
      </Order>
      {action && (
        <section class="notice pending" role="status">
          <h2>{text.actionTitle}</h2>
          <p>{text.action}</p>
          <a class="button" href={action.url}>
            {text.continuePayment}
          </a>
        </section>
      )}
      {pending && !action ? (
        <section class="notice pending" role="status">
          <h2>{text.pendingTitle}</h2>
          <p>{text.pending}</p>
        </section>
      ) : (
        <>
          {!pending && <CodeButton reservation={reservation} reload={reload} />}
          <Address reservation={reservation} />
          {(paysHere || !reservation.pay_at_counter) && <NewsConsent checked={wantsNews} onChange={setWantsNews} />}
          {shop.texts.includes('terms') && <p class="hint">{text.accept}</p>}
          <LegalLinks newTab />
          {paysHere && (
            <Pay
              reservation={reservation}
              isTest={isTest}
              hasFailed={payments.at(-1)?.status === 'failed'}
              onBook={onBook}
              onPaid={reload}
            />
          )}
          {(isCounterOnly || offer?.terms?.pay_at_counter?.online) && (
            <CounterChoice
              reservation={reservation}
              show={offer}
              isOnlyWay={isCounterOnly}
              onKept={() => onBook().then(reload)}
            />
          )}
          <p class="actions">
            <a class="button" href={`/shows/${show_id}?change=${id}`}>
              {text.changeSeats}
            </a>
            <Button busy={giveBack.busy} onClick={giveBack.run}>
              {text.giveBack}
            </Button>
          </p>
          <ProblemNote problem={giveBack.problem} />
        </>
      )}
    </>
  );
}
