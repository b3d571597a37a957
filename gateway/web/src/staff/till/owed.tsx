import { call } from '../../api/client.ts';
import { bookings as text } from '../../text/bookings.ts';
import { useLoad } from '../../ui/hooks.ts';
import { money } from '../../ui/money.ts';
import { dotted } from '../../ui/show-facts.tsx';
import { OwedActions } from '../bookings/owed.tsx';
import { Note } from '../frame/note.tsx';
import { methodName } from '../paper/receipt.tsx';

/** Money of a reservation that waits for the customer, as after a canceled show. Usually empty. */
export function Owed({ id }: { id: string }) {
  const { data, problem, reload } = useLoad(() => call('get', '/v1/reservations/{id}/payments', { path: { id } }));
  return (
    <>
      <Note problem={problem} />
      {data?.items
        .filter(({ owed }) => owed.amount > 0)
        .map(payment => (
          <div key={payment.id} class="notice heading">
            <b>{dotted([text.owedMoney, methodName(payment.method), money(payment.owed)])}</b>
            <OwedActions payment={payment} onDone={reload} />
          </div>
        ))}
    </>
  );
}
