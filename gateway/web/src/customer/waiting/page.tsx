// A show's waiting list: joining it, one's place, and the way to an offer.

import { useEffect } from 'preact/hooks';

import { call, read } from '../../api/client.ts';
import { Problem } from '../../api/problem.ts';
import { resume, visitor } from '../../api/session.ts';
import type { WaitingEntry } from '../../api/types.ts';
import { ui } from '../../text/ui.ts';
import { waiting as text } from '../../text/waiting.ts';
import { currencyOf } from '../../ui/country.ts';
import { useLoad, useNow } from '../../ui/hooks.ts';
import { idInAddress, mount, setTitle } from '../../ui/mount.tsx';
import { ProblemPage } from '../../ui/problem.tsx';
import { beginsAt, saleEndsAt } from '../../ui/sale.ts';
import { dateAndTime, setPageCurrency } from '../../ui/time.ts';
import { Join } from './join.tsx';
import { Offer, Place } from './turn.tsx';
import { setUnconfirmedWish, unconfirmedWish } from './unconfirmed.ts';

const REFRESH_MS = 20_000;
const path = { id: idInAddress() };

async function ownEntry(): Promise<WaitingEntry | undefined> {
  await resume();
  try {
    return visitor.value && (await call('get', '/v1/shows/{id}/waiting-list/me', { path }));
  } catch (error) {
    if (error instanceof Problem && [401, 404].includes(error.status)) return undefined;
    throw error;
  }
}

function WaitingList() {
  const now = useNow();
  const { data, problem, reload, update } = useLoad(async () => {
    const [show, entry] = await Promise.all([read('/v1/shows/{id}', { path }), ownEntry()]);
    setPageCurrency(currencyOf(show), show.country);
    return { show, entry };
  });
  const status = data?.entry?.status;
  useEffect(() => {
    if (status !== 'waiting' && status !== 'offered') return undefined;
    if (unconfirmedWish()?.show === path.id) setUnconfirmedWish(undefined);
    const refresh = () => void (document.hidden || reload());
    const timer = setInterval(refresh, REFRESH_MS);
    document.addEventListener('visibilitychange', refresh);
    return () => {
      clearInterval(timer);
      document.removeEventListener('visibilitychange', refresh);
    };
  }, [status]);
  if (!data) return problem ? <ProblemPage problem={problem} retry={reload} /> : <div class="loading" />;

  const { show, entry } = data;
  const onEntry = (entry: WaitingEntry) => update(before => ({ ...before, entry }));
  const content = () => {
    if (show.status === 'canceled') return <p class="notice">{text.canceled}</p>;
    if (status === 'offered') return <Offer entry={entry!} />;
    if (status === 'waiting') return <Place entry={entry!} onEntry={onEntry} />;
    if (status === 'closed' || now >= Math.min(beginsAt(show), saleEndsAt(show, 'online'))) {
      return <p class="notice">{text.closed}</p>;
    }
    return (
      <>
        {status && (
          <p class="notice" role="status">
            {text.ended[status]}{' '}
            {status === 'bought' && <a href={`/reservations/${entry!.reservation_id}`}>{ui.tickets}</a>}
          </p>
        )}
        <p>{text.how}</p>
        <Join show={show} onEntry={onEntry} />
      </>
    );
  };
  return (
    <article class="narrow">
      <h1>{text.title}</h1>
      <p class="wanted">
        <strong>{show.title}</strong>
        <time dateTime={show.starts_at}>{dateAndTime(show.starts_at_local)}</time>
        <span class="soft">{show.cinema_name}</span>
      </p>
      {content()}
      <p>
        <a href={`/films/${show.movie_id}`}>{text.otherTimes}</a>
      </p>
    </article>
  );
}

setTitle(text.title);
mount(WaitingList);
