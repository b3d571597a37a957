import { call } from '../../api/client.ts';
import type { Reservation } from '../../api/types.ts';
import { moneyBack as text } from '../../text/money-back.ts';
import { useLoad } from '../../ui/hooks.ts';
import { ProblemNote } from '../../ui/problem.tsx';
import { moneyBack, type Refunded } from './money-back.ts';

async function load({ id, payments }: Reservation): Promise<Refunded[]> {
  if (!payments.length) return [];
  const { items } = await call('get', '/v1/reservations/{id}/payments', { path: { id } });
  return Promise.all(
    items
      .filter(({ status }) => status !== 'failed')
      .map(async payment => ({
        ...payment,
        refunds: (await call('get', '/v1/payments/{id}/refunds', { path: { id: payment.id } })).items,
      })),
  );
}

/** Says what happens to the money after some or all tickets were canceled. */
export function Refunds({ reservation }: { reservation: Reservation }) {
  const { data, problem } = useLoad(async () => moneyBack(reservation, await load(reservation)), [reservation]);
  if (!data?.length) return <ProblemNote problem={problem} />;
  return (
    <p class="notice" role="status">
      <strong>{text.title}</strong> {data.join(' ')}
    </p>
  );
}
