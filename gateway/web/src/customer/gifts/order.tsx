// The order of a gift card, from its payment to its code.

import { useEffect, useState } from 'preact/hooks';

import { call } from '../../api/client.ts';
import { store } from '../../api/storage.ts';
import { booking } from '../../text/booking.ts';
import { gifts as text } from '../../text/gifts.ts';
import { Button } from '../../ui/button.tsx';
import { useLoad } from '../../ui/hooks.ts';
import { LegalLinks } from '../../ui/legal-links.tsx';
import { money } from '../../ui/money.ts';
import { idInAddress, mount, setTitle } from '../../ui/mount.tsx';
import { ProblemPage } from '../../ui/problem.tsx';
import { SignedIn } from '../../ui/signed-in.tsx';
import { setPageCurrency } from '../../ui/time.ts';
import { NewsConsent, saveConsent } from '../news/consent.tsx';
import { loadReservation } from '../reservation/load.ts';
import { LostLinks } from '../reservation/lost-links.tsx';
import { Pay } from '../reservation/pay.tsx';
import { usePending } from '../reservation/use-pending.ts';
import { Card } from './card.tsx';

const POLL_MS = 3000;
const id = idInAddress();

async function load() {
  const order = await loadReservation(id);
  return { ...order, gift: await call('get', '/v1/reservations/{id}/gift-card', { path: { id } }) };
}

function Checkout({
  reservation,
  payments,
  pending,
  isTest,
  reload,
}: Awaited<ReturnType<typeof load>> & { reload: () => Promise<void> }) {
  const [wantsNews, setWantsNews] = useState(false);
  const action = usePending(pending?.id, reload);
  const onBook = async () => (wantsNews ? saveConsent(reservation.show.cinema_id) : undefined);
  return (
    <>
      {pending && (
        <section class="notice" role="status">
          <h2>{action ? booking.actionTitle : booking.pendingTitle}</h2>
          {action && (
            <a class="button" href={action.url}>
              {booking.continuePayment}
            </a>
          )}
        </section>
      )}
      {(!pending || action) && (
        <>
          <NewsConsent checked={wantsNews} onChange={setWantsNews} />
          <LegalLinks newTab />
          <Pay
            reservation={reservation}
            isTest={isTest}
            hasFailed={payments.at(-1)?.status === 'failed'}
            onBook={onBook}
            onPaid={reload}
          />
        </>
      )}
    </>
  );
}

function Order() {
  const { data, problem, reload } = useLoad(load);
  useEffect(() => {
    const { status, recipient_email, mailed } = data?.gift ?? {};
    if (status === 'issued') store('sessionStorage', 'gift', undefined);
    if (status !== 'issuing' && !(status === 'issued' && recipient_email && mailed === null)) return;
    const timer = setTimeout(() => void reload(), POLL_MS);
    return () => clearTimeout(timer);
  }, [data, problem]);
  if (!data) return problem ? <ProblemPage problem={problem} retry={reload} /> : <div class="loading" />;
  const {
    gift,
    reservation: { show, reference },
  } = data;
  const { status, amount, balance, recipient_email, mailed } = gift;
  const isAlive = status === 'unpaid' || status === 'issuing' || status === 'issued';
  const delivery = mailed ? text.sentTo : mailed === false ? text.notSent : text.goesTo;
  setPageCurrency(amount.currency, show.country);
  return (
    <article class={`gift ${status}`}>
      <h1 aria-live="polite">{text.titles[status]}</h1>
      <Card cinema={show.cinema_name} gift={gift} />
      {isAlive && balance && balance.amount !== amount.amount && <h2>{text.balance(money(balance))}</h2>}
      <p class="printed">{text.notes[status]}</p>
      {isAlive && recipient_email && <p class="notice">{delivery(recipient_email)}</p>}
      {status === 'unpaid' && <Checkout {...data} reload={reload} />}
      <p class="actions">
        {gift.code && (
          <Button primary onClick={() => print()}>
            {text.print}
          </Button>
        )}
        {balance && (
          <a class="button" href={`/receipts/${id}`}>
            {text.receipt}
          </a>
        )}
        {!data.pending && (
          <a class="button" href={`/gift-cards/${show.cinema_id}`}>
            {status === 'unpaid' ? text.change : text.another}
          </a>
        )}
      </p>
      <p class="soft">{text.reference(reference)}</p>
    </article>
  );
}

setTitle(text.card);
mount(() => (
  <SignedIn title={text.card} guests={<LostLinks />}>
    <Order />
  </SignedIn>
));
