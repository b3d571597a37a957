// The result of each row, those that need attention first.

import { useState } from 'preact/hooks';

import { imports as text } from '../../text/imports.ts';
import { Button } from '../../ui/button.tsx';
import { money } from '../../ui/money.ts';
import { sentence } from '../frame/form.tsx';
import { Table } from '../frame/table.tsx';
import { fieldName } from './columns.tsx';
import type { Kind, Report, Row } from './upload.ts';

const OUTCOMES = ['created', 'updated', 'unchanged', 'skipped', 'rejected'] as const;
const BADGES = { created: 'good', updated: 'warn', unchanged: 'off', skipped: 'off', rejected: 'bad' };
const WAITING = ['open-question', 'unknown-status'];
const ROWS_AT_ONCE = 50;

const urgency = ({ outcome, warnings }: Row) =>
  outcome === 'rejected' ? 0 : warnings?.length ? 1 : outcome === 'updated' ? 2 : outcome === 'unchanged' ? 4 : 3;

export function Rows({ kind, report }: { kind: Kind; report: Report }) {
  const [filter, setFilter] = useState<Row['outcome']>();
  const [shown, setShown] = useState(ROWS_AT_ONCE);
  const only = filter && report[filter] ? filter : undefined;
  const rows = report.rows.filter(({ outcome }) => !only || outcome === only).sort((a, b) => urgency(a) - urgency(b));
  const names = report.dry_run ? text.planned : text.outcomes;
  const omitted = (only ? report[only] : report.total) - rows.length;
  return (
    <>
      <div class="counts" role="group" aria-label={text.filter}>
        {OUTCOMES.map(outcome => (
          <button
            key={outcome}
            type="button"
            class={outcome}
            disabled={!report[outcome]}
            aria-pressed={only === outcome}
            onClick={() => setFilter(only === outcome ? undefined : outcome)}
          >
            <strong>{report[outcome]}</strong> {names[outcome]}
          </button>
        ))}
      </div>
      {report.balances && (
        <p>
          <strong>
            {text.balances(report.balances.cards, money(report.balances.sum), money(report.balances.largest))}
          </strong>{' '}
          {text.compareBalances}
        </p>
      )}
      {report.warnings.map(warning => (
        <p key={warning} class="notice" lang="en">
          {sentence(warning)}
        </p>
      ))}
      {rows.length > 0 && (
        <Table label={text.rows} heads={[{ text: text.line, number: true }, text.result, text.kinds[kind].row]}>
          {rows.slice(0, shown).map((row, at) => (
            <tr key={`${row.line} ${at}`}>
              <td class="number">{row.line}</td>
              <td>
                <span class={`badge ${BADGES[row.outcome]}`}>{names[row.outcome]}</span>
              </td>
              <td class="about">
                {row.title}
                <Notes kind={kind} row={row} />
              </td>
            </tr>
          ))}
        </Table>
      )}
      {rows.length > shown ? (
        <p class="actions">
          <Button onClick={() => setShown(shown * 4)}>{text.moreRows}</Button>
        </p>
      ) : (
        omitted > 0 && <p class="soft">{text.omitted(omitted)}</p>
      )}
    </>
  );
}

/** The server's details are in English. Other languages say the cause before them. */
const Notes = ({ kind, row: { code, reason, warnings, changes } }: { kind: Kind; row: Row }) => (
  <>
    {reason && (
      <small>
        {text.reasons[code ?? '']} {!WAITING.includes(code ?? '') && <span lang="en">{sentence(reason)}</span>}
      </small>
    )}
    {!!changes?.length && (
      <small>
        {changes
          .map(({ field, from, to }) => {
            const values = [from, to].filter(Boolean).join(' → ');
            return fieldName(kind, field) + (values && `: ${values}`);
          })
          .join(' · ')}
      </small>
    )}
    {warnings?.map(warning => (
      <small key={warning}>
        <span class="badge warn">{text.warning}</span> <span lang="en">{sentence(warning)}</span>
      </small>
    ))}
  </>
);
