// The money that a cinema owes to customers, the oldest first. Charges that only the provider knows belong to no cinema, and
// are listed in each.

import { useState } from 'preact/hooks';

import { call } from '../../api/client.ts';
import { allPages } from '../../api/pages.ts';
import type { Cinema, Money } from '../../api/types.ts';
import { bookings } from '../../text/bookings.ts';
import { owed as text } from '../../text/owed.ts';
import { Button } from '../../ui/button.tsx';
import { useLoad } from '../../ui/hooks.ts';
import { money } from '../../ui/money.ts';
import { instant } from '../../ui/time.ts';
import { toast } from '../../ui/toast.tsx';
import { PayOut } from '../bookings/owed.tsx';
import { ShiftBar } from '../frame/shift.tsx';
import { mountOffice } from '../frame/staff-page.tsx';
import { Loaded, PageHead, Table } from '../frame/table.tsx';

async function load() {
  const missing = new Set<string>();
  const items = await allPages(async cursor => {
    const page = await call('get', '/v1/owed-money', { query: { limit: 200, cursor } });
    page.incomplete_regions.forEach(region => missing.add(region));
    return page;
  });
  return { items: items.reverse(), missing: [...missing] };
}

type Owed = Awaited<ReturnType<typeof load>>['items'][number];

/** One for each currency. */
const sumsOf = (items: Owed[]): Money[] =>
  [...Map.groupBy(items, ({ amount }) => amount.currency)].map(([currency, items]) => ({
    currency,
    amount: items.reduce((sum, { amount }) => sum + amount.amount, 0),
  }));

const HEADS = [
  text.booking,
  text.paid,
  text.why,
  { text: text.amount, number: true },
  { text: text.actions, hidden: true },
];

function OwedPage({ cinema, cinemas }: { cinema: Cinema | undefined; cinemas: Cinema[] }) {
  const list = useLoad(load);
  const [paying, setPaying] = useState<Owed>();
  const paid = ({ id }: Owed) => {
    list.update(({ items, missing }) => ({ items: items.filter(owed => owed.id !== id), missing }));
    setPaying(undefined);
    toast(text.settled);
  };
  return (
    <>
      <PageHead title={text.title} lead={text.lead} />
      {cinema && <ShiftBar cinema={cinema.id} />}
      <Loaded of={list}>
        {({ items, missing }) => {
          const here = items.filter(({ cinema_id }) => !cinema_id || cinema_id === cinema?.id);
          const others = cinemas.filter(({ id }) => id !== cinema?.id && items.some(owed => owed.cinema_id === id));
          return (
            <>
              {missing.length > 0 && <p class="notice">{text.incomplete(missing.join(', '))}</p>}
              {here.length ? (
                <Table label={text.list} heads={HEADS}>
                  {here.map(owed => (
                    <Row key={owed.id} owed={owed} onPay={() => setPaying(owed)} />
                  ))}
                  <tr class="sum">
                    <th scope="row" colSpan={3}>
                      {text.sum}
                    </th>
                    <td class="number">
                      {sumsOf(here)
                        .map(sum => money(sum))
                        .join(' + ')}
                    </td>
                    <td />
                  </tr>
                </Table>
              ) : (
                <p class="blank">{text.nothing}</p>
              )}
              {others.length > 0 && <p class="hint">{text.elsewhere(others.map(({ name }) => name).join(', '))}</p>}
            </>
          );
        }}
      </Loaded>
      {paying && (
        <PayOut
          payment={{ id: paying.id, method: paying.method ?? 'card', owed: paying.amount }}
          onDone={() => paid(paying)}
          onClose={() => setPaying(undefined)}
        />
      )}
    </>
  );
}

function Row({ owed, onPay }: { owed: Owed; onPay: () => void }) {
  const { id, reservation_id, reference, method, created_at, reason, amount } = owed;
  const waits = {
    cash_not_collected: text.cashWaits,
    terminal_refund_due: text.terminalWaits,
    sold_after_backup: text.soldAfterBackup,
  }[reason ?? ''];
  return (
    <tr>
      <th scope="row">
        {reservation_id ? <a href={`/staff/bookings?reservation=${reservation_id}`}>{reference}</a> : text.noBooking}
      </th>
      <td>
        {instant(created_at)}
        {method && <p class="soft">{bookings.methods[method]}</p>}
      </td>
      <td>
        {waits ?? text.refundFailed}
        {!waits && reason && <p class="soft">{reason.replaceAll('_', ' ')}</p>}
        {!reservation_id && <p class="soft">{text.onlyProvider(id)}</p>}
      </td>
      <td class="number">{money(amount)}</td>
      <td class="row-actions">
        <Button class="small" aria-label={`${bookings.payOut}: ${reference ?? money(amount)}`} onClick={onPay}>
          {bookings.payOut}
        </Button>
      </td>
    </tr>
  );
}

mountOffice(text.title, OwedPage);
