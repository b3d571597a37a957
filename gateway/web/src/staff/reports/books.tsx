// The reports for accountants with their files.

import { useState } from 'preact/hooks';

import { download } from '../../api/client.ts';
import type { Cinema, Money, Shift } from '../../api/types.ts';
import { saveFile } from '../../customer/reservation/save-file.ts';
import { seatList } from '../../order/places.ts';
import { books as text } from '../../text/books.ts';
import { Button } from '../../ui/button.tsx';
import { useLoad, useSubmit } from '../../ui/hooks.ts';
import { money } from '../../ui/money.ts';
import { dateAndTime, shortDate } from '../../ui/time.ts';
import { Note } from '../frame/note.tsx';
import { CloseShift, CorrectFloat, PrintClosing } from '../frame/shift.tsx';
import { isPlannerOfRegion } from '../frame/workplace.ts';
import { type Column, isOfCinema, reportAddress, type ReportName, REPORTS, type Selection } from './book-reports.ts';
import { figure } from './words.ts';

const MAX_ROWS = 200;

type Row = Partial<Record<Column, string | number | boolean | Money | null>>;

export function Books({ cinema, from, to }: { cinema: Cinema; from: string; to: string }) {
  const [name, setName] = useState<ReportName | ''>('');
  const [company, setCompany] = useState(false);
  const selection = name && { name, cinema: cinema.id, from, to, company: company && isOfCinema(name) };
  const reports = Object.entries(text.reports).filter(([one]) => isOfCinema(one as ReportName) || isPlannerOfRegion());
  return (
    <section class="takings">
      <header class="section-head">
        <h2>{text.title}</h2>
        <select
          aria-label={text.report}
          value={name}
          onChange={event => setName(event.currentTarget.value as ReportName | '')}
        >
          <option value="">{text.choose}</option>
          {reports.map(([value, label]) => (
            <option key={value} value={value}>
              {label}
            </option>
          ))}
        </select>
      </header>
      {name && isOfCinema(name) && (
        <label class="check">
          <input type="checkbox" checked={company} onChange={() => setCompany(!company)} />
          {text.company}
        </label>
      )}
      {name && name !== 'owed' && <p class="hint">{text.scope}</p>}
      {selection && <Report key={reportAddress(selection, 'json')} selection={selection} />}
    </section>
  );
}

function cell(column: Column, value: Row[Column]): string {
  if (value === null || value === undefined) return '–';
  if (typeof value === 'object') return money(value);
  if (typeof value === 'number') return figure(value);
  const raw = String(value);
  if (column === 'seats') return seatList(raw.split(', '));
  if (column.endsWith('_local')) return dateAndTime(raw);
  if (column.endsWith('_date')) return shortDate(`${raw}T12:00:00Z`);
  return ['kind', 'method', 'channel', 'matched'].includes(column)
    ? ((text.values as Record<string, string>)[raw] ?? raw)
    : raw;
}

function Report({ selection }: { selection: Selection }) {
  const {
    data: rows,
    problem,
    reload,
  } = useLoad(async () => {
    const file = await download(reportAddress(selection, 'json'));
    return (JSON.parse(await file.text()) as { items: Row[] }).items;
  });
  const [closing, setClosing] = useState<Shift>();
  const [correcting, setCorrecting] = useState<Shift>();
  if (!rows) return problem ? <Note problem={problem} /> : <div class="loading" />;
  if (!rows.length) return <p>{text.nothing}</p>;
  const columns: Column[] = [
    ...(selection.company ? ['cinema_name' as const] : []),
    ...REPORTS[selection.name].columns,
  ];
  const shown = rows.slice(0, MAX_ROWS);
  const isNumber = (value: Row[Column]) => typeof value === 'number' || value instanceof Object;
  const classes = columns.map(column => (shown.some(row => isNumber(row[column])) ? 'number' : undefined));
  return (
    <>
      <div class="table" tabIndex={0} role="region" aria-label={text.reports[selection.name]}>
        <table>
          <thead>
            <tr>
              {columns.map((column, i) => (
                <th key={column} scope="col" class={classes[i]}>
                  {text.columns[column]}
                </th>
              ))}
            </tr>
          </thead>
          <tbody>
            {shown.map((row, index) => (
              <tr key={index}>
                {columns.map((column, i) => (
                  <td key={column} class={classes[i]}>
                    {column === 'closed_at_local' && !row[column] ? (
                      <>
                        <Button onClick={() => setClosing(row as unknown as Shift)}>{text.closeShift}</Button>{' '}
                        <Button onClick={() => setCorrecting(row as unknown as Shift)}>{text.correctFloat}</Button>
                      </>
                    ) : column === 'closed_at_local' ? (
                      <>
                        {cell(column, row[column])} <PrintClosing id={String(row.id)} />
                      </>
                    ) : (
                      cell(column, row[column])
                    )}
                  </td>
                ))}
              </tr>
            ))}
          </tbody>
        </table>
      </div>
      {rows.length > MAX_ROWS && <p>{text.shortened}</p>}
      <div class="actions">
        <Download selection={selection} format="csv" />
        <Download selection={selection} format="csv_semicolon" />
      </div>
      {correcting && <CorrectFloat shift={correcting} onDone={reload} onClose={() => setCorrecting(undefined)} />}
      {closing && <CloseShift shift={closing} onDone={reload} onClose={() => setClosing(undefined)} />}
    </>
  );
}

function Download({ selection, format }: { selection: Selection; format: 'csv' | 'csv_semicolon' }) {
  const file = `${text.reports[selection.name]} ${selection.from} ${selection.to}.csv`;
  const { busy, problem, run } = useSubmit(async () =>
    saveFile(await download(reportAddress(selection, format)), file),
  );
  return (
    <>
      <Button busy={busy} onClick={run}>
        {text[format]}
      </Button>
      <Note problem={problem} />
    </>
  );
}
