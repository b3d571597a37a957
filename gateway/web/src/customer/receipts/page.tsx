// The receipts of a reservation, for customers and staff. Each is printed on its own page.

import { call } from '../../api/client.ts';
import { Breakdown } from '../../order/breakdown.tsx';
import { gifts } from '../../text/gifts.ts';
import { order as text } from '../../text/order.ts';
import { Button } from '../../ui/button.tsx';
import { useLoad } from '../../ui/hooks.ts';
import { idInAddress, mount, setTitle } from '../../ui/mount.tsx';
import { ProblemPage } from '../../ui/problem.tsx';
import { SignedIn } from '../../ui/signed-in.tsx';
import { clockTime, setPageCurrency, shortDate } from '../../ui/time.ts';

const withYear = (local: string) => `${shortDate(local)}, ${clockTime(local)}`;

function Receipts() {
  const { data, problem, reload } = useLoad(() =>
    call('get', '/v1/reservations/{id}/receipts', { path: { id: idInAddress() } }),
  );
  // Only the reservation knows the cinema's country.
  const order = useLoad(() => call('get', '/v1/reservations/{id}', { path: { id: idInAddress() } }));
  if (!data || !(order.data ?? order.problem))
    return problem ? <ProblemPage problem={problem} retry={reload} /> : <div class="loading" />;
  const isGift = order.data?.gift_card;
  const [sale] = data.items;
  setPageCurrency(sale?.total.currency, order.data?.show.country);
  return (
    <div class="receipts">
      <header>
        <h1>{text.receipts}</h1>
        {sale ? (
          <Button primary onClick={() => print()}>
            {text.print}
          </Button>
        ) : (
          <p>{text.noReceipts}</p>
        )}
      </header>
      {data.items.map(({ number, kind, series, seller, title, breakdown, total, ...times }, at) => (
        <article key={number}>
          <h2>
            {text.kinds[kind]} {number}
          </h2>
          <p class="soft">
            {withYear(times.issued_at_local)} · {text.series} {series}
            {at > 0 && ` · ${text.corrects(sale!.number)}`}
          </p>
          <p>
            <strong>{seller.name}</strong>
            <br />
            {seller.address}
            <br />
            {seller.tax_id && `${text.taxId}: ${seller.tax_id}`}
          </p>
          {!isGift && (
            <p>
              {title}, {withYear(times.starts_at_local)}
            </p>
          )}
          <Breakdown
            breakdown={
              isGift
                ? { ...breakdown, lines: breakdown.lines.map(line => ({ ...line, label: gifts.card })) }
                : breakdown
            }
            total={total}
          />
        </article>
      ))}
    </div>
  );
}

setTitle(text.receipts);
mount(() => (
  <SignedIn title={text.receipts}>
    <Receipts />
  </SignedIn>
));
