// Shows what the import of a file would do, again after each change of how it is read, and then imports it.

import { useEffect, useRef, useState } from 'preact/hooks';

import type { Problem } from '../../api/problem.ts';
import { imports as text } from '../../text/imports.ts';
import { ui } from '../../text/ui.ts';
import { Button } from '../../ui/button.tsx';
import { useLoad, useSubmit } from '../../ui/hooks.ts';
import { staffProblem } from '../frame/note.tsx';
import { Columns, ReadingOptions } from './columns.tsx';
import { Questions } from './questions.tsx';
import { Rows } from './rows.tsx';
import { addressOf, type Kind, type Reading, type Report, upload } from './upload.ts';

const PAGES: Record<Kind, string> = {
  films: '/staff/films',
  programme: '/staff/shows',
  'gift-cards': '/staff/gift-codes',
  tickets: '/staff/bookings',
};

interface Props {
  kind: Kind;
  file: Blob;
  path: string;
  query: Record<string, string | undefined>;
}

function explain(problem: Problem): string {
  const own = text.problems[problem.code];
  const details = problem.errors.map(({ message }) => message).join(' ');
  return own ? `${own} ${details || problem.detail}` : details || staffProblem(problem);
}

export function Preview({ kind, file, path, query }: Props) {
  const [reading, setReading] = useState<Reading>({});
  const address = addressOf(path, reading, { ...query, dry_run: 'true' });
  const preview = useLoad(async () => ({ address, report: await upload(address, file) }), [address]);
  const [done, setDone] = useState<Report>();
  const report = preview.data?.report;
  const isCurrent = preview.data?.address === address && !preview.problem;
  const isOpen = !!report?.questions.some(({ answer }) => !answer);
  const count = report ? report.created + report.updated : 0;
  const confirm = useSubmit(async () => {
    if (isCurrent && !isOpen) setDone(await upload(addressOf(path, reading, query), file));
  });

  if (done) return <Done kind={kind} report={done} />;
  const problem = preview.problem && (
    <p class="notice bad" role="alert">
      {explain(preview.problem)} <Button onClick={() => void preview.reload()}>{ui.retry}</Button>
    </p>
  );
  if (!report && !problem) return <div class="loading" role="status" aria-label={text.reading} />;
  return (
    <>
      <section class="panel">
        <h2>{text.columns}</h2>
        {problem}
        {report && <Columns kind={kind} report={report} reading={reading} onChange={setReading} />}
        <ReadingOptions report={report} reading={reading} onChange={setReading} />
      </section>
      {!!report?.questions.length && <Questions questions={report.questions} reading={reading} onChange={setReading} />}
      {report && !report.missing.length && (
        <section class="panel" aria-busy={!isCurrent}>
          <h2>{text.preview}</h2>
          <Rows kind={kind} report={report} />
          {confirm.problem && (
            <p class="notice bad" role="alert">
              {explain(confirm.problem)} {text.repeatSafely}
            </p>
          )}
          <p class="actions">
            {count > 0 && (
              <Button primary busy={confirm.busy} disabled={!isCurrent || isOpen} onClick={() => void confirm.run()}>
                {text.confirm(count)}
              </Button>
            )}
            <span class="soft" role="status">
              {isOpen ? text.answerFirst : count ? text.nothingYet(report.rejected) : text.nothingToDo}
            </span>
          </p>
        </section>
      )}
    </>
  );
}

function Done({ kind, report }: { kind: Kind; report: Report }) {
  const heading = useRef<HTMLHeadingElement>(null);
  useEffect(() => heading.current?.focus(), []);
  return (
    <section class="panel">
      <h2 ref={heading} tabIndex={-1}>
        {text.done(report.created + report.updated)}
      </h2>
      {report.rejected > 0 && <p>{text.correctAndRepeat}</p>}
      <Rows kind={kind} report={report} />
      <p class="actions">
        <a class="button primary" href={PAGES[kind]}>
          {text.kinds[kind].open}
        </a>
      </p>
    </section>
  );
}
