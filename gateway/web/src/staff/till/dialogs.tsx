// Shows the dialog that is open, and has the smallest ones.

import { useState } from 'preact/hooks';

import { call } from '../../api/client.ts';
import { now } from '../../api/clock.ts';
import { allPages } from '../../api/pages.ts';
import type { Show } from '../../api/types.ts';
import { books } from '../../text/books.ts';
import { delay } from '../../text/delay.ts';
import { till as text } from '../../text/till.ts';
import { Button } from '../../ui/button.tsx';
import { Dialog } from '../../ui/dialog.tsx';
import { useLoad, useSubmit } from '../../ui/hooks.ts';
import { money } from '../../ui/money.ts';
import { dotted, ShowFacts } from '../../ui/show-facts.tsx';
import { clockTime, dateAndTime } from '../../ui/time.ts';
import { canBeDelayed, DelayDialog } from '../delay/dialog.tsx';
import { localTime } from '../frame/days.ts';
import { invalid } from '../frame/form.tsx';
import { Note } from '../frame/note.tsx';
import { CountForm } from '../frame/shift.tsx';
import { BookingDialog, BookingList, Pending } from './booking.tsx';
import type { Desk } from './desk.ts';
import { Keypad } from './keypad.tsx';
import { ReserveDialog } from './reserve.tsx';
import { SaleDialog } from './sale.tsx';
import { SalesDialog } from './sales.tsx';
import { SettingsDialog } from './settings.tsx';
import { ShiftDialog } from './shift.tsx';
import type { Programme } from './shows.tsx';
import { CashDialog, TerminalDialog, VoidDialog } from './tender.tsx';

export function Dialogs({ desk, programme }: { desk: Desk; programme: Programme }) {
  const { opened } = desk;
  // The first sale need not wait for these. They follow at once, because a till stays open through upgrades, which replace the files.
  const later = useLoad(() => Promise.all([import('./seats.tsx'), import('../paper/closing.tsx')]));
  const SeatsDialog = later.data?.[0].SeatsDialog;
  switch (opened?.name) {
    case undefined:
      return null;
    case 'cash':
      return <CashDialog desk={desk} />;
    case 'terminal':
      return <TerminalDialog desk={desk} cash={opened.cash} />;
    case 'void':
      return <VoidDialog desk={desk} />;
    case 'gift-card':
      return <GiftCardDialog desk={desk} />;
    case 'seats':
      return SeatsDialog ? (
        <SeatsDialog desk={desk} line={opened.line} />
      ) : (
        <Dialog title={text.map} onClose={desk.close}>
          <Pending problem={later.problem} />
        </Dialog>
      );
    case 'show':
      return <ShowDialog desk={desk} show={opened.show} programme={programme} />;
    case 'reserve':
      return <ReserveDialog desk={desk} />;
    case 'booking':
      return <BookingDialog key={opened.id} desk={desk} id={opened.id} />;
    case 'sales':
      return <SalesDialog desk={desk} today={programme.today} />;
    case 'sale':
      return <SaleDialog key={opened.id} desk={desk} id={opened.id} />;
    case 'shift':
      return <ShiftDialog desk={desk} />;
    case 'settings':
      return <SettingsDialog onClose={desk.close} />;
    case 'sold-out':
      return (
        <Dialog title={text.soldOutToday} onClose={desk.close}>
          <ul class="entries">
            {desk.menu.data?.items.map(item => (
              <SoldOutMark key={item.code} desk={desk} {...item} />
            ))}
          </ul>
        </Dialog>
      );
  }
}

function GiftCardDialog({ desk: { cinema, drawer, edit, close } }: { desk: Desk }) {
  const add = (amount: number) => {
    const most = drawer.data?.max_gift_card;
    if (most && amount > most.amount) throw invalid('amount', text.cardLimit(money(most)));
    if (amount) edit(draft => ({ ...draft, newCards: [...draft.newCards, amount] }));
    close();
  };
  const { currency } = cinema;
  return (
    <Dialog title={text.newCard} onClose={close}>
      <CountForm
        label={books.columns.amount}
        currency={currency}
        action={text.toBasket}
        send={add}
        keypad={<Keypad currency={currency} />}
      />
    </Dialog>
  );
}

function SoldOutMark({ desk, code, label, sold_out }: { desk: Desk; code: string; label: string; sold_out: boolean }) {
  const { busy, problem, run } = useSubmit(async () => {
    const path = { id: desk.cinema.id, code };
    const menu = await call('put', '/v1/cinemas/{id}/menu/{code}', { path, body: { sold_out: !sold_out } });
    desk.menu.update(() => menu);
  });
  return (
    <li>
      <label>
        <input type="checkbox" checked={sold_out !== busy} onChange={() => void run()} />
        <span>{label}</span>
      </label>
      <Note problem={problem} />
    </li>
  );
}

/** What customers ask about a show, and its reservations that wait to be paid. */
function ShowDialog({ desk, show, programme }: { desk: Desk; show: Show; programme: Programme }) {
  const [isDelaying, setDelaying] = useState(false);
  const path = { id: show.id };
  const { data, problem } = useLoad(async () => {
    const all = await allPages(cursor =>
      call('get', '/v1/shows/{id}/reservations', { path, query: { limit: 200, cursor } }),
    );
    return all.filter(({ status, pay_at_counter }) => status === 'reserved' && pay_at_counter);
  });
  if (isDelaying) return <DelayDialog show={show} onChanged={programme.replace} onClose={desk.close} />;
  const end = clockTime(localTime(show.time_zone, show.ends_at));
  return (
    <Dialog title={show.title} onClose={desk.close}>
      <p class="wide-dialog">{dotted([`${dateAndTime(show.starts_at_local)} – ${end}`, show.hall_name])}</p>
      <ShowFacts show={show} full />
      {data ? <BookingList desk={desk} list={data} /> : <Pending problem={problem} />}
      {data?.length === 0 && <p class="nothing">{text.noReservations}</p>}
      <p class="actions">
        {canBeDelayed(show, now()) && <Button onClick={() => setDelaying(true)}>{delay.open}</Button>}
        {!desk.station.deviceName && (
          <a class="button" href={`/staff/counter/${show.id}`}>
            {text.counterPage}
          </a>
        )}
      </p>
    </Dialog>
  );
}
