import { useState } from 'preact/hooks';

import { call } from '../../api/client.ts';
import { visitor } from '../../api/session.ts';
import type { Payment, Reservation } from '../../api/types.ts';
import { ExchangeNote, useExchange } from '../../customer/reservation/exchange.tsx';
import { Breakdown } from '../../order/breakdown.tsx';
import { itemsOf, orderedCategory } from '../../order/lines.ts';
import { isAnonymous, seatLabel } from '../../order/places.ts';
import { ReceiptsLink } from '../../order/receipts-link.tsx';
import { booking as bookingText } from '../../text/booking.ts';
import { bookings as text } from '../../text/bookings.ts';
import { corrections } from '../../text/corrections.ts';
import { payAtCounter } from '../../text/pay-at-counter.ts';
import { ui } from '../../text/ui.ts';
import { Button } from '../../ui/button.tsx';
import { useLoad, useSubmit } from '../../ui/hooks.ts';
import { money } from '../../ui/money.ts';
import { dateAndTime, instant } from '../../ui/time.ts';
import { HandOut } from '../frame/hand-out.tsx';
import { Note } from '../frame/note.tsx';
import { PrintButton } from '../frame/print.tsx';
import { CancelItems } from './cancel-items.tsx';
import { CancelSeats } from './cancel-seats.tsx';
import { MoveSeat } from './move-seat.tsx';
import { OwedActions } from './owed.tsx';
import { personOf } from './person.ts';
import { Refund } from './refund.tsx';
import { ReturnGift } from './return-gift.tsx';
import { SendConfirmation } from './send-confirmation.tsx';

const PAGE = '/staff/bookings?reservation=';

interface Props {
  reservation: Reservation;
  onChange: () => Promise<void>;
}

function withoutPerson({ customer_id }: Reservation): string {
  if (!customer_id) return text.noContact;
  return customer_id === visitor.value?.id ? text.ownBooking : text.unknownAccount;
}

export function Booking({ reservation, onChange }: Props) {
  const { id, show, show_id, status, seats, tickets, reference, waivers, gift_card } = reservation;
  const payments = useLoad(
    async () => (await call('get', '/v1/reservations/{id}/payments', { path: { id } })).items,
    [reservation],
  );
  const [dialog, open] = useState<'cancel' | 'items' | 'move' | 'confirm' | Payment>();
  const release = useSubmit(async () => {
    await call('post', '/v1/reservations/{id}/cancel', { path: { id }, body: {} });
    await onChange();
  });
  const exchange = useExchange({ reservation, page: PAGE });
  const close = () => open(undefined);
  const done = () => {
    close();
    void onChange();
  };
  // Canceled seats are no longer among the reservation's seats.
  const canceled = tickets.filter(({ seat }) => !seats.some(other => other.seat === seat));
  // Food and drink that a till sold belong to no show.
  const isFood = !seats.length && !tickets.length;
  const canCancel = tickets.some(ticket => ticket.status === 'valid' || ticket.status === 'admitted');
  const barcodes = [...new Set(tickets.flatMap(({ barcode }) => barcode ?? []))];
  const canCancelItems =
    status === 'paid' && !gift_card && itemsOf(reservation).length > 0 && !reservation.items_handed_out_at;
  return (
    <article class="booking panel">
      <header>
        <p class={`state ${status}`}>{text.states[status]}</p>
        <h2>{reference}</h2>
        {isFood ? (
          <p>
            {gift_card ? text.methods.gift_card : text.food}, {show.cinema_name}
          </p>
        ) : (
          <p>
            <a href={`/staff/bookings?show=${show_id}`}>{show.title}</a>,{' '}
            {dateAndTime(show.starts_at_local, reservation.total.currency)}, {show.cinema_name}, {show.hall_name}
          </p>
        )}
        <p class="person">{personOf(reservation).join(', ') || withoutPerson(reservation)}</p>
        <p class="soft">{text.bookedAt(instant(reservation.created_at))}</p>
      </header>
      {reservation.imported && <p class="notice">{text.imported(barcodes.join(', '))}</p>}
      {status === 'reserved' && reservation.pay_by_local && (
        <p class="notice">{payAtCounter.payBy(dateAndTime(reservation.pay_by_local, reservation.total.currency))}</p>
      )}
      <ExchangeNote reservation={reservation} page={PAGE} />
      <div class="table" hidden={isFood}>
        <table>
          <caption class="hidden">{bookingText.seats}</caption>
          <thead>
            <tr>
              <th scope="col">{bookingText.seat}</th>
              <th scope="col">{text.category}</th>
              <th scope="col">{text.ticket}</th>
              <th scope="col" class="number">
                {text.price}
              </th>
            </tr>
          </thead>
          <tbody>
            {seats.map(({ seat, type, category, price }) => {
              const ticket = tickets.findLast(ticket => ticket.seat === seat);
              return (
                <tr key={seat}>
                  <th scope="row">{seatLabel(seat)}</th>
                  <td>
                    {orderedCategory(category, reservation.breakdown)}
                    {type !== 'standard' && !isAnonymous(seat) && `, ${ui.seatTypes[type]}`}
                  </td>
                  <td>{ticket ? bookingText.ticketStatus[ticket.status] : '–'}</td>
                  <td class="number">{reservation.imported ? '–' : money(price)}</td>
                </tr>
              );
            })}
            {canceled.map(({ id, seat, status }) => (
              <tr key={id} class="canceled">
                <th scope="row">{seatLabel(seat)}</th>
                <td />
                <td>{bookingText.ticketStatus[status]}</td>
                <td />
              </tr>
            ))}
          </tbody>
        </table>
      </div>
      {reservation.breakdown && !reservation.imported && (
        <Breakdown breakdown={reservation.breakdown} total={reservation.total} />
      )}
      {!isFood && <HandOut reservation={reservation} />}
      <p class="actions">
        {tickets.some(ticket => ticket.status === 'valid') && <PrintButton reservation={reservation} primary />}
        {!reservation.imported && <ReceiptsLink reservation={reservation} />}
        {status === 'reserved' && !gift_card && (
          <>
            {!reservation.exchanged_from && (
              <a class="button primary" href={`/staff/till?show=${show_id}&reservation=${id}`}>
                {text.payAtTill}
              </a>
            )}
            <a class="button" href={`/staff/counter/${show_id}?reservation=${id}`}>
              {text.changeOrPay}
            </a>
            <Button busy={release.busy} onClick={release.run}>
              {bookingText.giveBack}
            </Button>
          </>
        )}
        {canCancel && <Button onClick={() => open('cancel')}>{text.cancelSeats}</Button>}
        {canCancelItems && <Button onClick={() => open('items')}>{text.cancelItems}</Button>}
        {status === 'paid' && !isFood && !show.free_seating && (
          <Button onClick={() => open('move')}>{corrections.otherSeat}</Button>
        )}
        {status === 'paid' && !isFood && !reservation.imported && exchange.button}
        {(status === 'paid' || status === 'reserved') && !reservation.imported && !isFood && (
          <Button onClick={() => open('confirm')}>{corrections.confirmation}</Button>
        )}
      </p>
      <Note problem={release.problem ?? payments.problem} />
      {payments.data && payments.data.length > 0 && (
        <Payments payments={payments.data} onRefund={payment => open(payment)} onChange={done} />
      )}
      {waivers.length > 0 && (
        <p class="soft">
          {text.waivers} {waivers.map(({ rule, at }) => `${text.rules[rule]} (${instant(at)})`).join(', ')}
        </p>
      )}
      {exchange.dialog}
      {dialog === 'cancel' ? (
        <CancelSeats reservation={reservation} onDone={done} onClose={close} />
      ) : dialog === 'items' ? (
        <CancelItems reservation={reservation} onDone={done} onClose={close} />
      ) : dialog === 'move' ? (
        <MoveSeat reservation={reservation} onDone={done} onClose={close} />
      ) : dialog === 'confirm' ? (
        <SendConfirmation reservation={reservation} onDone={done} onClose={close} />
      ) : gift_card && status === 'paid' ? (
        dialog && <ReturnGift id={id} onDone={done} onClose={close} />
      ) : (
        dialog && <Refund payment={dialog} onDone={done} onClose={close} />
      )}
    </article>
  );
}

interface PaymentsProps {
  payments: Payment[];
  onRefund: (payment: Payment) => void;
  onChange: () => void;
}

const Payments = ({ payments, onRefund, onChange }: PaymentsProps) => (
  <section class="payments">
    <h3>{text.payments}</h3>
    <ul>
      {payments.map(payment => {
        const { id, created_at, method, status, amount, refunded, owed, dispute } = payment;
        const waitsAtCounter = (method === 'cash' || method === 'terminal') && owed.amount > 0;
        const isPaid = status === 'completed' || status === 'partially_refunded';
        return (
          <li key={id}>
            <strong>{money(amount)}</strong>
            <span>
              {text.methods[method]}, {instant(created_at)}
              <br />
              {text.paymentStates[status]}
              {refunded.amount > 0 && ` (${money(refunded)})`}
              {dispute && `, ${text.disputes[dispute]}`}
              {owed.amount > 0 && <b>{`${text.owed}: ${money(owed)}`}</b>}
            </span>
            <div class="actions">
              <OwedActions payment={payment} onDone={onChange} />
              {isPaid && !waitsAtCounter && (!dispute || dispute === 'won') && (
                <Button onClick={() => onRefund(payment)}>{text.refund}</Button>
              )}
            </div>
          </li>
        );
      })}
    </ul>
    {payments.some(({ method }) => method === 'terminal') && <p class="notice">{text.refundOnTerminal}</p>}
  </section>
);
