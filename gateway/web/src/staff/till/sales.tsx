// The cinema's sales of a day, newest first.

import { useState } from 'preact/hooks';

import { call } from '../../api/client.ts';
import { staff } from '../../text/staff.ts';
import { till as text } from '../../text/till.ts';
import { Button } from '../../ui/button.tsx';
import { Dialog } from '../../ui/dialog.tsx';
import { useLoad, useSubmit } from '../../ui/hooks.ts';
import { money } from '../../ui/money.ts';
import { dotted } from '../../ui/show-facts.tsx';
import { clockTime } from '../../ui/time.ts';
import { Note } from '../frame/note.tsx';
import { Pending } from './booking.tsx';
import type { Desk } from './desk.ts';

export function SalesDialog({ desk, today }: { desk: Desk; today: string }) {
  const [date, setDate] = useState(today);
  const [number, setNumber] = useState<number>();
  const load = (cursor?: string | null) =>
    call('get', '/v1/cinemas/{id}/baskets', {
      path: { id: desk.cinema.id },
      query: { date, number, limit: 30, cursor: cursor ?? undefined },
    });
  const { data, problem, update } = useLoad(load, [date, number]);
  const older = useSubmit(async () => {
    const page = await load(data?.next_cursor);
    update(({ items }) => ({ ...page, items: [...items, ...page.items] }));
  });
  return (
    <Dialog title={text.sales} onClose={desk.close}>
      <div class="wide-dialog filters" tabIndex={-1} autofocus>
        <input
          inputMode="numeric"
          maxLength={6}
          aria-label={text.number}
          placeholder={text.number}
          onInput={event => setNumber(parseInt(event.currentTarget.value) || undefined)}
        />
        <input
          type="date"
          aria-label={staff.day}
          value={date}
          max={today}
          onChange={event => setDate(event.currentTarget.value || today)}
        />
      </div>
      {(!data || problem) && <Pending problem={problem} />}
      {data?.items.length === 0 && <p class="nothing">{text.noSales}</p>}
      <ul class="entries">
        {data?.items.map(sale => (
          <li key={sale.id}>
            <button type="button" onClick={() => desk.open({ name: 'sale', id: sale.id })}>
              <span>
                <b>{dotted([text.sale(sale.number!), clockTime(sale.created_at_local)])}</b>
                <small>
                  {dotted([
                    sale.ticket_count && text.ticketCount(sale.ticket_count),
                    sale.item_count && text.itemCount(sale.item_count),
                    sale.gift_card_count && text.cardCount(sale.gift_card_count),
                    sale.cashier !== desk.station.cashier.id && text.byColleague,
                  ])}
                </small>
              </span>
              <b>{money(sale.total)}</b>
            </button>
          </li>
        ))}
      </ul>
      <Note problem={older.problem} />
      {data?.next_cursor && (
        <p class="actions">
          <Button busy={older.busy} onClick={older.run}>
            {staff.form.more}
          </Button>
        </p>
      )}
    </Dialog>
  );
}
