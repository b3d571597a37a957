// The page of a reservation, from payment to tickets and cancellation.

import { useEffect, useState } from 'preact/hooks';

import { read } from '../../api/client.ts';
import { openByMail, renew, resume, visitor } from '../../api/session.ts';
import { store, stored } from '../../api/storage.ts';
import type { Show } from '../../api/types.ts';
import { booking as text } from '../../text/booking.ts';
import { guest as guestText } from '../../text/guest.ts';
import '../../text/reasons.ts';
import { deadline } from '../../ui/deadline.ts';
import { FilmPicture } from '../../ui/film-picture.tsx';
import { useLoad } from '../../ui/hooks.ts';
import { lazy } from '../../ui/lazy.tsx';
import { idInAddress, mount, setTitle } from '../../ui/mount.tsx';
import { ProblemPage } from '../../ui/problem.tsx';
import { ShowFacts } from '../../ui/show-facts.tsx';
import { SignedIn } from '../../ui/signed-in.tsx';
import { clockTime, longDate, setPageCurrency } from '../../ui/time.ts';
import { Address } from './address.tsx';
import { ExchangeNote } from './exchange.tsx';
import { Held } from './held.tsx';
import { loadReservation } from './load.ts';
import { Order } from './order.tsx';
import { loadTicket, type Saved, savedTickets, saveTickets } from './saved.ts';
import { useSaved } from './use-saved.ts';
import { Tickets } from './tickets.tsx';

const FirstPassword = lazy(async () => (await import('../account/first-password.tsx')).FirstPassword);
const LostLinks = lazy(async () => (await import('./lost-links.tsx')).LostLinks);
const Refunds = lazy(async () => (await import('./refunds.tsx')).Refunds);
const Over = lazy(async () => (await import('./over.tsx')).Over);

/**
 * Mails link to `/account/tickets?reservation=rsv_…`. For guests, who have no password, the link also has a token. New
 * links to lost tickets have only the token, and lead to all bookings of the guest.
 */
const query = new URLSearchParams(location.search);
const id = query.get('reservation') ?? idInAddress();
const token = query.get('token');
if (token) {
  // Removes the token from the address bar and the history.
  history.replaceState(null, '', `/reservations/${encodeURIComponent(id)}`);
  await resume();
  // An account stays signed in: otherwise a stranger's link could replace the session of its user.
  if (!visitor.value || visitor.value.guest) {
    await openByMail(token).catch(error => console.warn('The link in the mail could not be used.', error));
  } else {
    // The order may be newer than the token, which names the guests with the account's address.
    await renew().catch(() => undefined);
  }
  if (!query.has('reservation')) {
    location.replace('/reservations');
    await new Promise(() => undefined);
  }
}
/** Stays true when the guest sets a password here, so that the page can say what happens next. */
const cameAsGuest = !!visitor.value?.guest;

let offer: Show | undefined;

async function load() {
  const { reservation, requestedAt, ...rest } = await loadReservation(id);
  // Mails and the provider link to every order here.
  if (reservation.gift_card) await new Promise(() => location.replace(`/gift-orders/${id}`));
  // The list of bookings shows it also while the API's list does not contain it yet.
  store('sessionStorage', 'reservation', id);
  const held = `held.${reservation.show_id}`;
  if (reservation.status !== 'reserved' && stored('sessionStorage', held) === id)
    store('sessionStorage', held, undefined);
  // Loaded before the page is shown, so that the menu does not move the button that pays. Paying works without it.
  if (reservation.breakdown || rest.isCounterOnly) {
    const path = { id: reservation.show_id };
    offer ??= await read('/v1/shows/{id}', { path }).catch(() => undefined);
  }
  return { ...rest, reservation, offer, deadline: deadline(reservation.expires_in_seconds, requestedAt) };
}

function ReservationPage() {
  const { data, problem, reload } = useLoad(load);
  const saved = useSaved(() => savedTickets(id), !!data);
  const [ticket, setTicket] = useState<Saved>();

  // Reload after the device slept, which stops timers, or after another tab has paid.
  useEffect(() => {
    const onVisible = () => {
      if (!document.hidden) void reload();
    };
    document.addEventListener('visibilitychange', onVisible);
    return () => document.removeEventListener('visibilitychange', onVisible);
  }, [reload]);
  useEffect(() => {
    if (data?.reservation.status !== 'paid') return;
    void loadTicket(data.reservation)
      .then(ticket => {
        setTicket(ticket);
        return saveTickets(ticket);
      })
      .catch(error => console.warn('The tickets could not be saved on this device.', error));
  }, [data]);

  if (problem && !data && saved === null) return <ProblemPage problem={problem} retry={reload} />;
  const reservation = data?.reservation ?? saved?.reservation;
  if (!reservation) return <div class="loading" />;
  const pending = data?.pending;
  const { show, status } = reservation;
  const title = pending ? text.titles.pending : text.titles[status];
  setPageCurrency(reservation.total.currency, reservation.show.country);
  setTitle(`${title}: ${show.title}`);
  return (
    <article class="reservation">
      {status === 'paid' ? (
        <p class="kicker paid">{title}</p>
      ) : (
        <header class="pictured">
          <FilmPicture showId={reservation.show_id} />
          <p class={`kicker ${status}`}>{title}</p>
          <h1>{show.title}</h1>
          <p class="lead">
            <time dateTime={show.starts_at}>
              {longDate(show.starts_at_local)}, <strong>{clockTime(show.starts_at_local)}</strong>
            </time>
            {' · '}
            <a href={`/cinemas/${show.cinema_id}`}>{show.cinema_name}</a>, {show.hall_name}
          </p>
          <ShowFacts show={show} full />
        </header>
      )}
      <ExchangeNote reservation={reservation} page="/reservations/" />
      {data
        && status === 'paid'
        && reservation.tickets.some(({ status }) => status === 'canceled' || status === 'refunded') && (
          <Refunds reservation={reservation} />
        )}
      {data && status === 'reserved' ? (
        <Held {...data} reload={reload} />
      ) : status === 'paid' ? (
        <Tickets
          codes={{}}
          {...(data ? ticket : saved)}
          reservation={reservation}
          isOffline={!data}
          onChange={reload}
        />
      ) : (
        <Over reservation={reservation} />
      )}
      {data && status === 'paid' && cameAsGuest && <Address reservation={reservation} />}
      {status !== 'reserved' && <Order reservation={reservation} terms={data?.offer?.terms} />}
      {data && status === 'paid' && cameAsGuest && (
        <details class="offer">
          <summary>{guestText.offer}</summary>
          <FirstPassword email={reservation.contact_email ?? ''} />
        </details>
      )}
    </article>
  );
}

mount(() => (
  <SignedIn title={text.titles.paid} guests={<LostLinks />}>
    <ReservationPage />
  </SignedIn>
));
