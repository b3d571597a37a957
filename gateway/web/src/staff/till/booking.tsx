// Bookings at the till: a list, and one booking with what a cashier does with it.

import { useState } from 'preact/hooks';

import { call } from '../../api/client.ts';
import type { Problem } from '../../api/problem.ts';
import type { Reservation } from '../../api/types.ts';
import { seatList } from '../../order/places.ts';
import { bookings } from '../../text/bookings.ts';
import { paper } from '../../text/paper.ts';
import { till as text } from '../../text/till.ts';
import { Button } from '../../ui/button.tsx';
import { Dialog } from '../../ui/dialog.tsx';
import { useLoad, useSubmit } from '../../ui/hooks.ts';
import { money } from '../../ui/money.ts';
import { dotted } from '../../ui/show-facts.tsx';
import { dateAndTime } from '../../ui/time.ts';
import { CancelSeats } from '../bookings/cancel-seats.tsx';
import { personOf } from '../bookings/person.ts';
import { HandOut } from '../frame/hand-out.tsx';
import { Note } from '../frame/note.tsx';
import { PrintButton } from '../frame/print.tsx';
import type { Desk } from './desk.ts';
import { put } from './draft.ts';
import { Owed } from './owed.tsx';

export const Pending = ({ problem }: { problem: Problem | undefined }) =>
  problem ? <Note problem={problem} /> : <div class="loading short" />;

const Status = ({ status }: Pick<Reservation, 'status'>) => (
  <span class={`badge ${status === 'paid' ? 'good' : status === 'reserved' ? 'warn' : ''}`}>
    {bookings.states[status]}
  </span>
);

export const BookingList = ({ desk, list }: { desk: Desk; list: Reservation[] }) => (
  <ul class="entries">
    {list.map(reservation => {
      const { id, reference, show, seats, status } = reservation;
      return (
        <li key={id}>
          <button type="button" onClick={() => desk.open({ name: 'booking', id })}>
            <span>
              <b>{dotted([personOf(reservation)[0], reference])}</b>
              <small>{dotted([show.title, dateAndTime(show.starts_at_local), seatList(seats)])}</small>
            </span>
            <Status status={status} />
          </button>
        </li>
      );
    })}
  </ul>
);

export function BookingDialog({ desk, id }: { desk: Desk; id: string }) {
  const { data, problem, reload } = useLoad(() => call('get', '/v1/reservations/{id}', { path: { id } }));
  return (
    <Dialog title={paper.booking(data?.reference ?? '')} onClose={desk.close}>
      {data ? <Booking desk={desk} reservation={data} reload={reload} /> : <Pending problem={problem} />}
    </Dialog>
  );
}

function Booking({ desk, reservation, reload }: { desk: Desk; reservation: Reservation; reload: () => Promise<void> }) {
  const { id, reference, show, seats, status, total, tickets, pay_by_local } = reservation;
  const { data: sales } = useLoad(() =>
    call('get', '/v1/cinemas/{id}/baskets', { path: { id: desk.cinema.id }, query: { reservation_id: id } }),
  );
  const sale = sales?.items[0];
  const [isCanceling, setCanceling] = useState(false);
  const stopCanceling = () => setCanceling(false);
  const release = useSubmit(async () => {
    // A colleague may have taken the money since it was loaded.
    const present = await call('get', '/v1/reservations/{id}', { path: { id } });
    if (present.status === 'reserved') await call('post', '/v1/reservations/{id}/cancel', { path: { id }, body: {} });
    await reload();
  });
  const add = () => {
    const entry = { id, reference, title: show.title };
    desk.edit(draft => ({ ...draft, reservations: put(draft.reservations, entry, other => other.id === id) }));
    desk.close();
  };
  return (
    <div class="wide-dialog">
      <p class="due">
        <Status status={status} /> <strong>{money(total)}</strong>
      </p>
      <h3>{show.title}</h3>
      <p>{dotted([dateAndTime(show.starts_at_local), show.hall_name, seatList(seats)])}</p>
      <p>{dotted(personOf(reservation))}</p>
      {status === 'reserved' && pay_by_local && <p class="notice">{text.payBy(dateAndTime(pay_by_local))}</p>}
      <HandOut reservation={reservation} />
      <Owed key={reservation.updated_at} id={id} />
      {isCanceling && (
        <CancelSeats
          reservation={reservation}
          onDone={() => {
            stopCanceling();
            void reload();
          }}
          onClose={stopCanceling}
        />
      )}
      <Note problem={release.problem} />
      <div class="actions">
        {status === 'reserved' && !desk.sending && (
          <>
            <Button primary onClick={add}>
              {text.toBasket}
            </Button>
            <Button busy={release.busy} onClick={release.run}>
              {text.release}
            </Button>
          </>
        )}
        {tickets.some(ticket => ticket.status === 'valid') && <PrintButton reservation={reservation} primary />}
        {sale && <Button onClick={() => desk.open({ name: 'sale', id: sale.id })}>{text.toSale}</Button>}
        {sales && !sale && status === 'paid' && (
          <Button onClick={() => setCanceling(true)}>{bookings.cancelSeats}</Button>
        )}
        {!desk.station.deviceName && (
          <a class="button" href={`/staff/bookings?reservation=${id}`}>
            {text.inOffice}
          </a>
        )}
      </div>
    </div>
  );
}
