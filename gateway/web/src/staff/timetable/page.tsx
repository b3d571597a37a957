// The shows of a day, hall by hall. Shows are created, moved and canceled here.

import { useState } from 'preact/hooks';

import { read } from '../../api/client.ts';
import type { Cinema, Show } from '../../api/types.ts';
import { corrections } from '../../text/corrections.ts';
import { timetable as text } from '../../text/timetable.ts';
import { Button } from '../../ui/button.tsx';
import { useLoad, useNow } from '../../ui/hooks.ts';
import { ProblemPage } from '../../ui/problem.tsx';
import { businessDay, dayName } from '../../ui/business-day.ts';
import { DayChooser } from '../frame/day-chooser.tsx';
import { showsOn } from '../frame/lists.ts';
import { mountStaff } from '../frame/staff-page.tsx';
import { isPlanner } from '../frame/workplace.ts';
import { Board } from './board.tsx';
import { CinemaData } from './cinema-data.tsx';
import { Conflicts } from './conflicts.tsx';
import { NewShow } from './new-show.tsx';
import { withShow } from './scale.ts';
import { ShowDialog } from './show-dialog.tsx';

type Open = { hall: string; start: string } | { show: Show; start?: string | undefined } | { cinema: true };

function Timetable({ cinema }: { cinema: Cinema }) {
  const today = businessDay(cinema.time_zone, useNow());
  const [chosen, choose] = useState<string>();
  const day = chosen ?? today;
  const [open, setOpen] = useState<Open>();
  const { data, problem, reload, update } = useLoad(async () => {
    const [{ halls }, shows] = await Promise.all([
      read('/v1/cinemas/{id}', { path: { id: cinema.id } }),
      showsOn(cinema, day),
    ]);
    return { halls, shows, day };
  }, [day]);
  const { name, date } = dayName(day, today);
  const close = () => setOpen(undefined);
  // The list may contain the change only later, so the answer to the change is shown.
  const put = (show: Show) =>
    update(data => ({ ...data, shows: withShow(data.shows, show, show.business_date === data.day) }));
  return (
    <>
      <header class="section-head">
        <h1 class="staff-title">
          {name}, {date}
        </h1>
        <DayChooser day={day} today={today} onChoose={choose} />
        {isPlanner() && data?.halls[0] && (
          <Button
            primary
            disabled={data.day !== day}
            onClick={() => setOpen({ hall: data.halls[0]!.id, start: `${day}T20:00` })}
          >
            {text.add}
          </Button>
        )}
      </header>
      {isPlanner() && <Conflicts cinema={cinema} shows={data?.shows} onChoose={choose} />}
      {data ? (
        <Board
          cinema={cinema}
          {...data}
          onOpen={(show, start) => setOpen({ show, start })}
          onAdd={(hall, start) => setOpen({ hall, start })}
        />
      ) : problem ? (
        <ProblemPage problem={problem} retry={reload} />
      ) : (
        <div class="loading" />
      )}
      {isPlanner() && (
        <p>
          <button type="button" class="link" onClick={() => setOpen({ cinema: true })}>
            {corrections.cinema}
          </button>
        </p>
      )}
      {open && 'cinema' in open && <CinemaData cinema={cinema} onClose={close} />}
      {open && 'hall' in open && data && (
        <NewShow
          cinema={cinema}
          halls={data.halls}
          hall={open.hall}
          start={open.start}
          onCreated={put}
          onClose={close}
        />
      )}
      {open && 'show' in open && (
        <ShowDialog
          show={open.show}
          region={cinema.region}
          start={open.start}
          onChange={show => {
            put(show);
            close();
          }}
          onClose={close}
        />
      )}
    </>
  );
}

mountStaff(text.title, Timetable);
