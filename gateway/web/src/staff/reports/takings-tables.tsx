// The takings by day, film and show.

import type { Cinema, ShowTakings } from '../../api/types.ts';
import { reports as text } from '../../text/reports.ts';
import { dayName } from '../../ui/business-day.ts';
import { plainAmount } from '../frame/amounts.ts';
import { Table } from '../frame/table.tsx';
import { type Behind, figureText, timeAndHall, titleOf } from './bookings-dialog.tsx';
import { DayChart } from './day-chart.tsx';
import { Change, Figure, Section, Share } from './parts.tsx';
import { changeOf, type Days } from './periods.ts';
import { FIGURES, inUse, type Sum, sumsBy, sumsByDay } from './takings.ts';

interface Takings {
  days: Days;
  takings: ShowTakings[];
}

interface Props {
  cinema: Cinema;
  today: string;
  now: Takings;
  before: Takings | undefined;
  onOpen: (behind: Behind) => void;
}

const byDay = ({ takings, days }: Takings) => sumsByDay(takings, days.from, days.to);
const byFilm = ({ takings }: Takings) => sumsBy(takings, item => item.movie_id);
const filmOf = ({ items: [first] }: Sum) => titleOf(first!);
const showOf = ({ items: [first] }: Sum) => timeAndHall(first!);
const startOf = ({ items: [first] }: Sum) => first!.starts_at_local;

export function TakingsTables({ cinema, today, now, before, onOpen }: Props) {
  const [days, daysBefore] = [byDay(now), before && byDay(before)];
  const filmsBefore = before && new Map(byFilm(before).map(({ key, total }) => [key, total]));
  const dayOf = ({ key }: Sum) => {
    const { name, date } = dayName(key, today);
    return `${name}, ${date}`;
  };
  const shared = { cinema, days: now.days, onOpen };
  return (
    <>
      <DayChart
        days={days}
        before={daysBefore}
        nameOf={dayOf}
        amount={value => figureText('total', value, cinema.currency)}
      />
      <SumTable
        {...shared}
        title={text.byDay}
        sums={days}
        names={[{ head: text.day, cell: dayOf, raw: ({ key }) => key }]}
        behind={({ key }) => ({ query: { from: key, to: key } })}
        totalBefore={daysBefore && (sum => daysBefore[days.indexOf(sum)]!.total)}
      />
      <SumTable
        {...shared}
        title={text.byFilm}
        sums={byFilm(now).sort((a, b) => b.total - a.total)}
        names={[{ head: text.film, cell: filmOf }]}
        behind={sum => ({ subject: filmOf(sum), query: { ...now.days, movie_id: sum.key } })}
        totalBefore={filmsBefore && (({ key }) => filmsBefore.get(key) ?? 0)}
        withBars
      />
      <SumTable
        {...shared}
        title={text.byShow}
        sums={sumsBy(now.takings, item => item.show_id).sort((a, b) => (startOf(a) < startOf(b) ? -1 : 1))}
        names={[
          { head: text.film, cell: filmOf },
          { head: text.show, cell: showOf, raw: startOf },
        ]}
        behind={sum => ({ subject: `${filmOf(sum)}, ${showOf(sum)}`, query: { ...now.days, show_id: sum.key } })}
        withBars
      />
    </>
  );
}

interface TableProps extends Pick<Props, 'cinema' | 'onOpen'> {
  title: string;
  days: Days;
  sums: Sum[];
  /** What a row is about. `raw` is the text in the file, if it differs. */
  names: { head: string; cell: (sum: Sum) => string; raw?: (sum: Sum) => string }[];
  behind: (sum: Sum) => Pick<Behind, 'subject' | 'query'>;
  totalBefore?: ((sum: Sum) => number) | undefined;
  withBars?: boolean;
}

function SumTable({ cinema, title, days, sums, names, behind, totalBefore, withBars, onOpen }: TableProps) {
  const { currency } = cinema;
  const figures = inUse(FIGURES, sums);
  const most = sums.reduce((most, { total }) => Math.max(most, total), 1);
  const plain = (amount: number) => Number(plainAmount({ amount, currency }));
  const rows = () => [
    [
      ...names.map(({ head }) => head),
      ...figures.map(name => (name === 'tickets' ? text.tickets : `${text[name]} (${currency})`)),
      ...(totalBefore ? [`${text.before} (${currency})`] : []),
    ],
    ...sums.map(sum => [
      ...names.map(({ cell, raw = cell }) => raw(sum)),
      ...figures.map(name => (name === 'tickets' ? sum.tickets : plain(sum[name]))),
      ...(totalBefore ? [plain(totalBefore(sum))] : []),
    ]),
  ];
  const numbers = [...figures.map(name => text[name]), ...(totalBefore ? [text.before, text.change] : [])];
  const heads = [names[0]!.head, ...numbers.map(head => ({ text: head, number: true }))];
  return (
    <Section title={title} rows={sums} file={{ name: `${cinema.name} ${title} ${days.from} ${days.to}.csv`, rows }}>
      {shown => (
        <Table label={title} heads={heads}>
          {shown.map(sum => (
            <tr key={sum.key}>
              <th scope="row">
                {names[0]!.cell(sum)}
                {names[1] && <p class="soft">{names[1].cell(sum)}</p>}
                {withBars && <Share of={sum.total / most} />}
              </th>
              {figures.map(figure => (
                <td key={figure} class="number">
                  {sum[figure] ? (
                    <Figure onOpen={() => onOpen({ ...behind(sum), figure, value: sum[figure] })}>
                      {figureText(figure, sum[figure], currency)}
                    </Figure>
                  ) : (
                    '–'
                  )}
                </td>
              ))}
              {totalBefore && (
                <>
                  <td class="number soft">
                    {totalBefore(sum) ? figureText('total', totalBefore(sum), currency) : '–'}
                  </td>
                  <td class="number soft">
                    <Change by={changeOf(sum.total, totalBefore(sum))} />
                  </td>
                </>
              )}
            </tr>
          ))}
        </Table>
      )}
    </Section>
  );
}
