// The coming shows of a hall, which a change of its layout leaves behind, and the ways to give them the new one.

import { useState } from 'preact/hooks';

import { call } from '../../api/client.ts';
import { now } from '../../api/clock.ts';
import { allPages } from '../../api/pages.ts';
import { Problem } from '../../api/problem.ts';
import type { Hall, Show } from '../../api/types.ts';
import { seating as text } from '../../text/seating.ts';
import { Button } from '../../ui/button.tsx';
import { useLoad, useSubmit } from '../../ui/hooks.ts';
import { dateAndTime } from '../../ui/time.ts';
import { toast } from '../../ui/toast.tsx';
import { Note } from '../frame/note.tsx';
import { Table } from '../frame/table.tsx';
import { MoveDialog } from './move-dialog.tsx';
import { move, propose } from './move.ts';

type Props = { hall: Pick<Hall, 'id' | 'cinema_id' | 'version'> };

async function comingShows({ id, cinema_id }: Props['hall']): Promise<Show[]> {
  const [path, from] = [{ id: cinema_id }, new Date(now()).toISOString()];
  const shows = await allPages(cursor =>
    call('get', '/v1/cinemas/{id}/shows', { path, query: { from, limit: 200, cursor } }),
  );
  return shows.filter(show => show.hall_id === id && show.status === 'scheduled');
}

/** Gives the show its hall's present layout, unless a booking would lose a seat. Returns the show if it did. */
async function updateQuietly(show: Show): Promise<Show | undefined> {
  const to = { hall_id: show.hall_id };
  try {
    const { bookings, unplaced } = await propose(show, to);
    const isMoved = bookings.some(({ from, to }) => from.join() !== to.join());
    return unplaced.length || (isMoved && !show.free_seating) ? undefined : (await move(show, to)).show;
  } catch (error) {
    // The show stays in the list, and its dialog explains why.
    if (error instanceof Problem && error.status === 409) return undefined;
    throw error;
  }
}

export function AffectedShows({ hall }: Props) {
  const shows = useLoad(() => comingShows(hall), [hall.id, hall.version]);
  const [chosen, choose] = useState<Show>();
  const coming = shows.data?.filter(show => show.hall_id === hall.id) ?? [];
  const older = coming.filter(show => show.layout_version < hall.version);
  const replace = (show: Show) => shows.update(all => all.map(other => (other.id === show.id ? show : other)));
  const all = useSubmit(async () => {
    let count = 0;
    for (const show of older) {
      const updated = await updateQuietly(show);
      if (updated) replace(updated);
      count += Number(!!updated);
    }
    toast(text.updated(count));
  });
  if (!older.length)
    return coming.length ? <p class="soft">{text.upToDate(coming.length)}</p> : <Note problem={shows.problem} />;
  return (
    <section class="panel stack" aria-labelledby="affected">
      <h2 id="affected">{text.affected}</h2>
      <p>{text.affectedLead}</p>
      <p class="actions">
        <Button busy={all.busy} onClick={all.run}>
          {text.updateAll}
        </Button>
      </p>
      <Note problem={all.problem} />
      <Table
        label={text.show}
        heads={[text.show, { text: text.taken, number: true }, { text: text.actions, hidden: true }]}
      >
        {older.map(show => (
          <tr key={show.id}>
            <th scope="row">
              {dateAndTime(show.starts_at_local)}, {show.title}
            </th>
            <td class="number">{show.availability.sold + show.availability.held}</td>
            <td class="row-actions">
              <button type="button" class="button small" disabled={all.busy} onClick={() => choose(show)}>
                {text.update}
              </button>
            </td>
          </tr>
        ))}
      </Table>
      {chosen && (
        <MoveDialog
          show={chosen}
          hallId={hall.id}
          onClose={() => choose(undefined)}
          onMoved={show => {
            choose(undefined);
            replace(show);
          }}
        />
      )}
    </section>
  );
}
