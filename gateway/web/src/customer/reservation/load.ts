import { call } from '../../api/client.ts';

/** Loads the reservation and, while it is unpaid, its payments and the ways to pay it. */
export async function loadReservation(id: string) {
  const [requestedAt, path] = [performance.now(), { id }];
  const reservation = await call('get', '/v1/reservations/{id}', { path });
  const isUnpaid = reservation.status === 'reserved';
  const [made, options] = await Promise.all([
    isUnpaid && reservation.payments.length ? call('get', '/v1/reservations/{id}/payments', { path }) : undefined,
    isUnpaid ? call('get', '/v1/reservations/{id}/payment-options', { path }) : undefined,
  ]);
  const payments = made?.items ?? [];
  return {
    reservation,
    requestedAt,
    payments,
    pending: payments.find(payment => payment.status === 'pending'),
    isTest: options?.provider === 'test',
    isCounterOnly: !!options?.counter_only,
  };
}
