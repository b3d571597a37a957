// The bookings behind one figure of the takings.

import { call } from '../../api/client.ts';
import type { Cinema, ShowTakings } from '../../api/types.ts';
import { reports as text } from '../../text/reports.ts';
import { Button } from '../../ui/button.tsx';
import { Dialog } from '../../ui/dialog.tsx';
import { useLoad, useSubmit } from '../../ui/hooks.ts';
import { money } from '../../ui/money.ts';
import { dateAndTime } from '../../ui/time.ts';
import { Note } from '../frame/note.tsx';
import { Loaded, Table } from '../frame/table.tsx';
import type { Days } from './periods.ts';
import { type FigureName, sumOf } from './takings.ts';
import { count, daysText, dayText } from './words.ts';

export interface Behind {
  figure: FigureName;
  /** As the report shows it. */
  value: number;
  /** The film or the show. */
  subject?: string;
  query: Days & { movie_id?: string; show_id?: string };
}

export const figureText = (figure: FigureName, value: number, currency: string): string =>
  figure === 'tickets' ? count(value) : money({ amount: value, currency });

export const titleOf = (item: ShowTakings): string => (item.without_tickets ? text.food : item.title);

export const timeAndHall = ({ without_tickets, starts_at_local, hall_name }: ShowTakings): string =>
  without_tickets ? dayText(starts_at_local.slice(0, 10)) : `${dateAndTime(starts_at_local)}, ${hall_name}`;

interface Props {
  cinema: Cinema;
  behind: Behind;
  onClose: () => void;
}

export function BookingsDialog({ cinema, behind: { figure, value, subject, query }, onClose }: Props) {
  const load = (cursor?: string) =>
    call('get', '/v1/cinemas/{id}/reports/bookings', {
      path: { id: cinema.id },
      query: { ...query, figure, limit: 100, cursor },
    });
  const list = useLoad(load);
  const more = useSubmit(async () => {
    const page = await load(list.data?.next_cursor ?? undefined);
    list.update(({ items }) => ({ ...page, items: [...items, ...page.items] }));
  });
  const shown = (value: number) => figureText(figure, value, cinema.currency);
  const heads = [text.booking, text.show, text.day, { text: text[figure], number: true }];
  return (
    <Dialog title={`${text[figure]}: ${shown(value)}`} onClose={onClose}>
      <p class="wide-dialog soft">{[subject, daysText(query)].filter(Boolean).join(' · ')}</p>
      <Loaded of={list}>
        {({ items, next_cursor }) => {
          const sum = sumOf('', items)[figure];
          return (
            <>
              <Table label={text.bookings} heads={heads}>
                {items.map(item => (
                  <tr key={item.business_date + item.show_id + item.reference}>
                    <th scope="row">
                      {item.reservation_id ? (
                        <a href={`/staff/bookings?reservation=${item.reservation_id}`}>{item.reference}</a>
                      ) : (
                        item.reference
                      )}
                    </th>
                    <td>
                      {titleOf(item)}
                      <p class="soft">{timeAndHall(item)}</p>
                    </td>
                    <td>{dayText(item.business_date)}</td>
                    <td class="number">{shown(sumOf('', [item])[figure])}</td>
                  </tr>
                ))}
                <tr class="sum">
                  <th scope="row" colSpan={3}>
                    {next_cursor ? text.sumSoFar(items.length) : text.sum}
                  </th>
                  <td class="number">{shown(sum)}</td>
                </tr>
              </Table>
              {!next_cursor && sum !== value && <p class="notice">{text.changedSince}</p>}
              <Note problem={more.problem} />
              {next_cursor && (
                <p class="actions">
                  <Button busy={more.busy} onClick={more.run}>
                    {text.moreBookings}
                  </Button>
                </p>
              )}
            </>
          );
        }}
      </Loaded>
    </Dialog>
  );
}
