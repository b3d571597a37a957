import { call } from '../../api/client.ts';
import { visitor } from '../../api/session.ts';
import { stored } from '../../api/storage.ts';
import type { Reservation } from '../../api/types.ts';
import { booking as text } from '../../text/booking.ts';
import { ui } from '../../text/ui.ts';
import { Button } from '../../ui/button.tsx';
import { useLoad, useNow, useSubmit } from '../../ui/hooks.ts';
import { mount, setTitle } from '../../ui/mount.tsx';
import { ProblemNote, ProblemPage } from '../../ui/problem.tsx';
import { SignedIn } from '../../ui/signed-in.tsx';
import { LostLinks } from '../reservation/lost-links.tsx';
import { allSavedTickets } from '../reservation/saved.ts';
import { useSaved } from '../reservation/use-saved.ts';
import { OwnEntries } from '../waiting/own-entries.tsx';
import { GiftOrders } from './gift-orders.tsx';
import { ReservationCard } from './reservation-card.tsx';

interface List {
  items: Reservation[];
  next: string | null | undefined;
  missing: string[];
}

async function page(cursor?: string): Promise<List> {
  const { items, next_cursor, incomplete_regions } = await call('get', '/v1/reservations', {
    query: { limit: 50, ...(cursor && { cursor }) },
  });
  return { items: items as Reservation[], next: next_cursor, missing: incomplete_regions };
}

async function savedList(): Promise<List | undefined> {
  const saved = await allSavedTickets();
  return saved.length
    ? { items: saved.map(({ reservation }) => reservation), next: undefined, missing: [] }
    : undefined;
}

/** The booking whose page this tab has shown last. Right after a purchase, lists may not contain it yet. */
async function lastOpened(): Promise<Reservation | undefined> {
  const id = stored<string>('sessionStorage', 'reservation');
  const found = id ? await call('get', '/v1/reservations/{id}', { path: { id } }) : undefined;
  return found?.customer_id === visitor.value?.id ? found : undefined;
}

function Reservations() {
  const { data: answer, problem, reload, update } = useLoad(() => page());
  const { data: last } = useLoad(lastOpened);
  const saved = useSaved(savedList, !!answer);
  const data = answer ?? saved;
  const now = useNow();
  const more = useSubmit(async () => {
    const { items, next, missing } = await page(data!.next!);
    update(before => ({
      items: [...before.items, ...items],
      next,
      missing: [...new Set([...before.missing, ...missing])],
    }));
  });
  if (problem && saved === null) return <ProblemPage problem={problem} retry={reload} />;
  if (!data) return <div class="loading" />;

  const isComing = ({ status, show }: Reservation) =>
    (status === 'paid' || status === 'reserved') && Date.parse(show.starts_at) > now;
  const items = last ? [last, ...data.items.filter(({ id }) => id !== last.id)] : data.items;
  const coming = items.filter(isComing).sort((a, b) => (a.show.starts_at < b.show.starts_at ? -1 : 1));
  const past = items.filter(reservation => !isComing(reservation) && !reservation.gift_card);
  return (
    <article>
      <header class="section-head">
        <h1>{ui.tickets}</h1>
        {/* The navigation offers guests to sign in instead, but they have consents and data too. */}
        {visitor.value?.guest && <a href="/account">{ui.account}</a>}
      </header>
      {!answer && <p class="notice">{text.offline}</p>}
      {data.missing.length > 0 && (
        <p class="notice">
          {text.missingRegions(data.missing)} <Button onClick={reload}>{ui.retry}</Button>
        </p>
      )}
      {!items.length && (
        <p class="empty">
          {text.none} <a href="/">{ui.toFilms}</a>
        </p>
      )}
      <List title={text.coming} items={coming} />
      {answer && <OwnEntries />}
      <GiftOrders items={items} />
      <List title={text.past} items={past} />
      <ProblemNote problem={more.problem} />
      {data.next && (
        <Button busy={more.busy} onClick={more.run}>
          {text.showMore}
        </Button>
      )}
    </article>
  );
}

const List = ({ title, items }: { title: string; items: Reservation[] }) =>
  items.length === 0 ? null : (
    <section>
      <h2>{title}</h2>
      <ul class="reservations">
        {items.map(item => (
          <li key={item.id}>
            <ReservationCard reservation={item} />
          </li>
        ))}
      </ul>
    </section>
  );

setTitle(ui.tickets);
mount(() => (
  <SignedIn title={ui.tickets} guests={<LostLinks />}>
    <Reservations />
  </SignedIn>
));
