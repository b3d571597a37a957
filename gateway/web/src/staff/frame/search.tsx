// The one search box: bookings with their customers, films, gift cards and vouchers. What is typed can name a person or be
// worth money, so it never enters an address of a page.

import { useEffect, useRef, useState } from 'preact/hooks';

import { call, read } from '../../api/client.ts';
import { Problem } from '../../api/problem.ts';
import { store } from '../../api/storage.ts';
import type { Cinema } from '../../api/types.ts';
import { bookings } from '../../text/bookings.ts';
import { staff } from '../../text/staff.ts';
import { Button } from '../../ui/button.tsx';
import { Dialog } from '../../ui/dialog.tsx';
import { useLoad } from '../../ui/hooks.ts';
import { money } from '../../ui/money.ts';
import { dateAndTime } from '../../ui/time.ts';
import { personOf } from '../bookings/person.ts';
import { Note } from './note.tsx';
import { isManager, isPlanner } from './workplace.ts';

const text = staff.search;
const FILMS = 5;

const compact = (typed: string) => typed.replace(/[\s-]/g, '').toUpperCase();
/** Wrong codes count towards a limit, so only text that looks like one of ours is tried without asking. */
const isLikeCode = (typed: string) => /^[0-9A-Z]{4}([ -]?[0-9A-Z]{4}){3,}$/i.test(typed) && /[\d-]/.test(typed);

export function Search({ cinema }: { cinema: Cinema | undefined }) {
  const input = useRef<HTMLInputElement>(null);
  const [q, setQ] = useState('');
  useEffect(() => {
    const onKey = (event: KeyboardEvent) => {
      if (event.key !== 'k' || !(event.ctrlKey || event.metaKey)) return;
      event.preventDefault();
      input.current?.focus();
      input.current?.select();
    };
    addEventListener('keydown', onKey);
    return () => removeEventListener('keydown', onKey);
  }, []);
  const find = (event: Event) => {
    event.preventDefault();
    setQ(input.current!.value.trim());
  };
  return (
    <>
      <form class="office-search" onSubmit={find}>
        <input
          ref={input}
          type="search"
          aria-label={text.label}
          aria-keyshortcuts="Control+K"
          placeholder={text.placeholder}
          maxLength={200}
          autocomplete="off"
          autocapitalize="off"
          spellcheck={false}
        />
      </form>
      {q && (
        <Dialog title={text.title(q)} onClose={() => setQ('')}>
          <div class="wide-dialog hits">
            {cinema && <Code cinema={cinema} code={q} />}
            <Bookings q={q} />
            <Films q={q} />
          </div>
        </Dialog>
      )}
    </>
  );
}

const Pending = ({ problem }: { problem: Problem | undefined }) =>
  problem ? <Note problem={problem} /> : <div class="loading" />;

function Bookings({ q }: { q: string }) {
  const { data, problem } = useLoad(() => call('post', '/v1/reservations/search', { body: { q } }));
  const exact = data?.items.filter(({ reference }) => reference === compact(q));
  useEffect(() => {
    if (exact?.length === 1) location.assign(`/staff/bookings?reservation=${exact[0]!.id}`);
  }, [data]);
  return (
    <section>
      <h3>{staff.pages.bookings}</h3>
      {!data && <Pending problem={problem} />}
      {data?.accounts_unavailable && <p class="notice">{bookings.accountsUnavailable}</p>}
      {!!data?.incomplete_regions.length && <p class="notice">{bookings.missingRegions(data.incomplete_regions)}</p>}
      {data?.truncated && <p class="notice">{bookings.truncated}</p>}
      {data?.items.length === 0 && <p>{text.noBookings}</p>}
      <ul>
        {data?.items.map(reservation => {
          const { id, reference, status, show, total } = reservation;
          return (
            <li key={id}>
              <a href={`/staff/bookings?reservation=${id}`}>{[reference, ...personOf(reservation)].join(' · ')}</a>
              <small>
                {bookings.states[status]} · {show.title}, {dateAndTime(show.starts_at_local, total.currency)},{' '}
                {show.cinema_name}
              </small>
            </li>
          );
        })}
      </ul>
    </section>
  );
}

function Films({ q }: { q: string }) {
  const { data, problem } = useLoad(async () =>
    // The search for films is a GET, whose query proxies may log.
    q.includes('@') || isLikeCode(q) ? [] : (await read('/v1/movies', { query: { q, limit: FILMS } })).items,
  );
  return (
    <section>
      <h3>{staff.pages.films}</h3>
      {!data && <Pending problem={problem} />}
      {data?.length === 0 && <p>{text.noFilms}</p>}
      <ul>
        {data?.map(({ id, title, release_date, director }) => (
          <li key={id}>
            <a href={isManager() ? `/staff/films?film=${id}` : `/films/${id}`}>{title}</a>
            <small>{[release_date?.slice(0, 4), director].filter(Boolean).join(' · ')}</small>
          </li>
        ))}
      </ul>
    </section>
  );
}

function Code({ cinema, code }: { cinema: Cinema; code: string }) {
  const [isWanted, setWanted] = useState(isLikeCode(code));
  const { data, problem } = useLoad(async () => {
    if (!isWanted) return undefined;
    try {
      return await call('post', '/v1/gift-codes/lookup', { body: { cinema_id: cinema.id, code } });
    } catch (error) {
      if (error instanceof Problem && (error.status === 404 || error.status === 422)) return null;
      throw error;
    }
  }, [isWanted]);
  if (code.includes('@')) return null;
  if (!isWanted) {
    return (
      <p class="as-code">
        <Button class="small" onClick={() => setWanted(true)}>
          {text.asCode}
        </Button>
      </p>
    );
  }
  const worth =
    data && (data.gift_card ? text.card(money(data.gift_card.balance)) : text.voucher(data.voucher?.uses_left ?? 0));
  return (
    <section role="status">
      <h3>{staff.pages.giftCodes}</h3>
      {data === undefined && <Pending problem={problem} />}
      {data === null && <p>{text.noCode}</p>}
      {data && (
        <p>
          {isPlanner() ? (
            <a href="/staff/gift-codes" onClick={() => store('sessionStorage', 'found-code', data)}>
              {worth}
            </a>
          ) : (
            worth
          )}{' '}
          {data.blocked && <span class="badge warn">{text.blocked}</span>}
        </p>
      )}
    </section>
  );
}
