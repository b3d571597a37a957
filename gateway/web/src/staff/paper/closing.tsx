import { call } from '../../api/client.ts';
import { books } from '../../text/books.ts';
import { paper } from '../../text/paper.ts';
import { dotted } from '../../ui/show-facts.tsx';
import { negative, Sum, withYear } from './parts.tsx';
import { printSlips } from './printer.tsx';

const text = paper.closing;
const { columns } = books;

export async function printClosing(id: string): Promise<void> {
  const shift = await call('get', '/v1/shifts/{id}', { path: { id } });
  await printSlips(
    <section class="slip-closing">
      <p>{shift.cinema_name}</p>
      <h1>{text.title}</h1>
      <p class="ruled">
        <b>{shift.cashier_name ?? shift.cashier}</b>
        <br />
        {columns.opened_at_local}: {withYear(shift.opened_at_local)}
        <br />
        {shift.closed_at_local && `${columns.closed_at_local}: ${withYear(shift.closed_at_local)}`}
      </p>
      <table>
        <caption>{paper.methods.cash}</caption>
        <tbody>
          <Sum label={columns.opening_float} value={shift.opening_float} />
          <Sum label={text.sales} value={shift.cash_sales} />
          <Sum label={columns.refunds} value={negative(shift.cash_refunds)} />
          <Sum label={text.owed} value={negative(shift.owed_cash_handed_out)} />
          {shift.cash_movements.map(({ number, kind, amount, note }) => (
            <Sum
              key={number}
              label={dotted([text[kind], note])}
              value={kind === 'put_in' ? amount : negative(amount)}
            />
          ))}
          <Sum total label={columns.expected} value={shift.expected} />
          <Sum total label={columns.counted} value={shift.counted} />
          <Sum total label={columns.difference} value={shift.difference} />
        </tbody>
      </table>
      <table>
        <caption>{paper.methods.terminal}</caption>
        <tbody>
          <Sum label={text.sales} value={shift.terminal_sales} />
          <Sum label={columns.refunds} value={negative(shift.terminal_refunds)} />
          <Sum total label={columns.expected} value={shift.terminal_expected} />
          <Sum total label={columns.counted} value={shift.terminal_counted} />
          <Sum total label={columns.difference} value={shift.terminal_difference} />
        </tbody>
      </table>
      <table>
        <caption>{text.included}</caption>
        <tbody>
          <Sum label={books.values.item} value={shift.sales_without_tickets} />
          <Sum label={columns.gift_cards_sold} value={shift.gift_card_sales} />
          <Sum label={columns.rounding} value={shift.rounding} />
          <tr>
            <th scope="row">{text.cancellations}</th>
            <td>{shift.cancellations}</td>
          </tr>
        </tbody>
      </table>
      <p class="signature">{text.signature}</p>
      <p class="soft">{id}</p>
    </section>,
  );
}
