// How a file is read: the field of each column, the sheet, the header and the encoding.

import { imports as text } from '../../text/imports.ts';
import { NumberField, SelectField } from '../frame/fields.tsx';
import { Table } from '../frame/table.tsx';
import type { Kind, Reading, Report } from './upload.ts';

interface Props {
  reading: Reading;
  onChange: (reading: Reading) => void;
}

export const fieldName = (kind: Kind, field: string): string =>
  text.fields[`${kind}.${field}`] ?? text.fields[field] ?? field;

export function Columns({ kind, report, reading, onChange }: Props & { kind: Kind; report: Report }) {
  // Choosing another column must not answer an open question about this one.
  const isOpen = (field: string) =>
    report.questions.some(({ id, answer }) => id === `which-column.${field}` && !answer);
  const fields = reading.columns ?? report.columns.map(({ field }) => (field && !isOpen(field) ? field : ''));
  // A field has one column.
  const assign = (column: number, field: string) =>
    onChange({ ...reading, columns: fields.map((old, at) => (at === column ? field : old === field ? '' : old)) });
  return (
    <>
      {report.missing.length > 0 && (
        <p class="notice bad" role="alert">
          {text.missing(report.missing.map(field => fieldName(kind, field)).join(', '))}
        </p>
      )}
      {report.layout && <p>{text.layout(report.layout)}</p>}
      <Table label={text.columns} heads={[text.column, text.examples, text.readAs]}>
        {report.columns.map(({ name, examples, field, is_status }, at) => (
          <tr key={at} class={field || is_status ? undefined : 'ignored'}>
            <th scope="row">{name || text.columnNumber(at + 1)}</th>
            <td class="examples">{examples.join(' · ')}</td>
            <td>
              <select
                aria-label={text.readColumnAs(name || text.columnNumber(at + 1))}
                value={fields[at] ?? ''}
                onChange={event => assign(at, event.currentTarget.value)}
              >
                <option value="">
                  {field && !fields[at] ? text.seeQuestions : is_status && !field ? text.alsoStatus : text.ignore}
                </option>
                {report.fields.map(({ name }) => (
                  <option key={name} value={name}>
                    {fieldName(kind, name)}
                  </option>
                ))}
              </select>
            </td>
          </tr>
        ))}
      </Table>
    </>
  );
}

const CHARSETS = [
  'utf-8',
  'utf-16le',
  'windows-1252',
  'windows-1250',
  'windows-1251',
  'windows-1254',
  'macintosh',
  'shift_jis',
  'gb18030',
];

/** Another sheet or header has other columns and questions, so the choices about those end. */
export function ReadingOptions({ report, reading, onChange }: Props & { report: Report | undefined }) {
  const { sheet = '', charset = '', headerLine } = reading;
  const sheets = report?.sheets ?? [];
  return (
    <details open={!report || sheets.length > 1}>
      <summary>{text.moreOptions}</summary>
      <div class="fields">
        {sheets.length > 1 && (
          <SelectField
            label={text.sheet}
            name="sheet"
            value={sheet || (report?.sheet ?? '')}
            options={sheets.map(name => [name, name] as const)}
            onChange={sheet => onChange({ sheet })}
          />
        )}
        {report?.format !== 'json' && (
          <NumberField
            label={text.headerLine}
            hint={text.headerHint}
            name="header_line"
            min={0}
            placeholder={String(report?.header_line ?? '')}
            value={headerLine}
            onChange={headerLine => onChange({ sheet, charset, headerLine })}
          />
        )}
        {report?.format !== 'workbook' && (
          <SelectField
            label={text.charset}
            hint={text.charsetHint}
            name="charset"
            value={charset}
            options={[
              ['', text.detected(charset ? undefined : report?.encoding)],
              ...CHARSETS.map(name => [name, name] as const),
            ]}
            onChange={charset => onChange({ ...reading, charset })}
          />
        )}
      </div>
    </details>
  );
}
