// The reports of a period: takings and occupancy beside those of an earlier one, the books, and the returns by mail.

import { useState } from 'preact/hooks';

import { call } from '../../api/client.ts';
import type { Cinema } from '../../api/types.ts';
import { books } from '../../text/books.ts';
import { reports as text } from '../../text/reports.ts';
import { returns } from '../../text/returns.ts';
import { businessDay } from '../../ui/business-day.ts';
import { useLoad, useNow } from '../../ui/hooks.ts';
import { ProblemPage } from '../../ui/problem.tsx';
import { mountStaff } from '../frame/staff-page.tsx';
import { PageHead } from '../frame/table.tsx';
import { AwayNote } from './away-note.tsx';
import { type Behind, BookingsDialog, figureText } from './bookings-dialog.tsx';
import { Books } from './books.tsx';
import { gainOf, OccupancyTables, ShowsDialog } from './occupancy.tsx';
import { Change, Figure } from './parts.tsx';
import { PeriodPicker } from './period-picker.tsx';
import { changeOf, type Choice, choiceIn, compared, type Days, daysOf, queryOf } from './periods.ts';
import { Returns } from './returns.tsx';
import { seatsOf } from './seats.ts';
import { sumOf } from './takings.ts';
import { TakingsTables } from './takings-tables.tsx';
import type { ShowOccupancy } from './types.ts';
import { daysText, percent } from './words.ts';

async function load(cinema: Cinema, days: Days) {
  const request = { path: { id: cinema.id }, query: days };
  const [takings, occupancy] = await Promise.all([
    call('get', '/v1/cinemas/{id}/takings', request),
    call('get', '/v1/cinemas/{id}/reports/occupancy', request),
  ]);
  return { days, takings: takings.items, shows: occupancy.items };
}

type Period = Awaited<ReturnType<typeof load>>;

function Reports({ cinema }: { cinema: Cinema }) {
  const today = businessDay(cinema.time_zone, useNow());
  const [choice, setChoice] = useState(() => choiceIn(new URLSearchParams(location.search)));
  const choose = (next: Choice) => {
    history.replaceState(null, '', `?${queryOf(next).toString()}`);
    setChoice(next);
  };
  const { period, comparison } = choice;
  const days = typeof period === 'string' ? daysOf(period, today, cinema.week_starts_on ?? 1) : period;
  const earlier = compared(days, comparison, typeof period === 'string' ? period : undefined);
  const wanted = JSON.stringify([days, earlier]);
  const { data, problem, reload } = useLoad(async () => {
    const [now, before] = await Promise.all([load(cinema, days), earlier && load(cinema, earlier)]);
    return { wanted, now, before };
  }, [wanted]);
  return (
    <>
      <PageHead title={text.title}>
        <a href="#occupancy">{text.occupancy}</a>
        <a href="#books">{books.title}</a>
        <a href="#returns">{returns.title}</a>
      </PageHead>
      <PeriodPicker choice={choice} days={days} onChange={choose} />
      <AwayNote cinema={cinema} />
      {problem ? (
        <ProblemPage problem={problem} retry={reload} />
      ) : data?.wanted === wanted ? (
        <Figures cinema={cinema} today={today} now={data.now} before={data.before} />
      ) : (
        <div class="loading" />
      )}
      <div id="books">
        <Books cinema={cinema} {...days} />
      </div>
      <Returns cinema={cinema} today={today} />
    </>
  );
}

interface FiguresProps {
  cinema: Cinema;
  today: string;
  now: Period;
  before: Period | undefined;
}

function Figures({ cinema, today, now, before }: FiguresProps) {
  const [behind, setBehind] = useState<Behind>();
  const [shows, setShows] = useState<ShowOccupancy[]>();
  const [all, allBefore] = [sumOf('', now.takings), before && sumOf('', before.takings)];
  const [seats, seatsBefore] = [seatsOf(now.shows), before && seatsOf(before.shows)];
  return (
    <>
      <dl class="totals">
        {(['total', 'tickets', 'cash', 'refunded'] as const).map(figure => (
          <div key={figure}>
            <dt>{text[figure]}</dt>
            <dd>
              <Figure onOpen={() => setBehind({ figure, value: all[figure], query: now.days })}>
                {figureText(figure, all[figure], cinema.currency)}
              </Figure>
            </dd>
            {allBefore && (
              <dd class="soft">
                {allBefore[figure] > 0 && <Change by={changeOf(all[figure], allBefore[figure])} />}{' '}
                {text.was(figureText(figure, allBefore[figure], cinema.currency))}
              </dd>
            )}
          </div>
        ))}
        <div>
          <dt>{text.occupancy}</dt>
          <dd>{now.shows.length ? <Figure onOpen={() => setShows(now.shows)}>{percent(seats.share)}</Figure> : '–'}</dd>
          {seatsBefore?.share !== undefined && (
            <dd class="soft">
              {seats.share !== undefined && <Change by={gainOf(seats, seatsBefore)} inPoints />}{' '}
              {text.was(percent(seatsBefore.share))}
            </dd>
          )}
        </div>
      </dl>
      <p class="hint takings-scope">
        {before && `${text.comparedWith(daysText(before.days))} `}
        {before && now.days.to >= today && `${text.notOver} `}
        {text.scope}
      </p>
      <TakingsTables cinema={cinema} today={today} now={now} before={before} onOpen={setBehind} />
      <OccupancyTables cinema={cinema} days={now.days} shows={now.shows} before={before?.shows} onOpen={setShows} />
      {behind && <BookingsDialog cinema={cinema} behind={behind} onClose={() => setBehind(undefined)} />}
      {shows && <ShowsDialog shows={shows} onClose={() => setShows(undefined)} />}
    </>
  );
}

mountStaff(text.title, Reports);
