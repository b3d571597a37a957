// How full the period's shows are, by film and by hall, and the shows behind each figure.

import type { Cinema } from '../../api/types.ts';
import { reports as text } from '../../text/reports.ts';
import { Dialog } from '../../ui/dialog.tsx';
import { dateAndTime } from '../../ui/time.ts';
import { Table } from '../frame/table.tsx';
import { Change, Figure, Section, Share } from './parts.tsx';
import type { Days } from './periods.ts';
import { type Seats, seatsBy, seatsOf } from './seats.ts';
import type { ShowOccupancy } from './types.ts';
import { count, percent } from './words.ts';

const GROUPS = [
  { key: 'movie_id', name: 'title', title: text.occupancyByFilm, head: text.film },
  { key: 'hall_id', name: 'hall_name', title: text.occupancyByHall, head: text.hall },
] as const;

const numbers = (heads: string[]) => heads.map(head => ({ text: head, number: true }));

export const gainOf = ({ share }: Seats, before: Seats | undefined): number | undefined =>
  share === undefined || before?.share === undefined ? undefined : share - before.share;

interface Props {
  cinema: Cinema;
  days: Days;
  shows: ShowOccupancy[];
  before: ShowOccupancy[] | undefined;
  onOpen: (shows: ShowOccupancy[]) => void;
}

export function OccupancyTables({ cinema, days, shows, before, onOpen }: Props) {
  const figures = [text.shows, text.seats, text.sold, text.occupancy];
  const tables = GROUPS.map(({ key, name, title, head }) => {
    const [groups, earlier] = [[...seatsBy(shows, key)], before && seatsBy(before, key)];
    const rows = () => [
      [head, ...figures.slice(0, -1), `${text.occupancy} (%)`],
      ...groups.map(([, { shows, seats, sold, share = 0 }]) => [
        shows[0]![name],
        shows.length,
        seats,
        sold,
        Math.round(1000 * share) / 10,
      ]),
    ];
    const file = { name: `${cinema.name} ${title} ${days.from} ${days.to}.csv`, rows };
    return (
      <Section key={key} title={title} rows={groups} file={file}>
        {shown => (
          <Table label={title} heads={[head, ...numbers(earlier ? [...figures, text.before, text.change] : figures)]}>
            {shown.map(([id, group]) => (
              <tr key={id}>
                <th scope="row">
                  {group.shows[0]![name]}
                  <Share of={group.share ?? 0} />
                </th>
                <td class="number">{count(group.shows.length)}</td>
                <td class="number">{count(group.seats)}</td>
                <td class="number">{count(group.sold)}</td>
                <td class="number">
                  <Figure onOpen={() => onOpen(group.shows)}>{percent(group.share)}</Figure>
                </td>
                {earlier && (
                  <>
                    <td class="number soft">{percent(earlier.get(id)?.share)}</td>
                    <td class="number soft">
                      <Change by={gainOf(group, earlier.get(id))} inPoints />
                    </td>
                  </>
                )}
              </tr>
            ))}
          </Table>
        )}
      </Section>
    );
  });
  return (
    <div id="occupancy">
      {tables}
      <p class="hint takings-scope">{shows.length ? text.occupancyScope : text.noShows}</p>
    </div>
  );
}

export function ShowsDialog({ shows, onClose }: { shows: ShowOccupancy[]; onClose: () => void }) {
  const all = seatsOf(shows);
  return (
    <Dialog title={`${text.occupancy}: ${percent(all.share)}`} onClose={onClose}>
      <div class="wide-dialog">
        <Table label={text.shows} heads={[text.show, ...numbers([text.seats, text.sold, text.occupancy])]}>
          {shows.map(show => (
            <tr key={show.show_id}>
              <th scope="row">
                <a href={`/staff/bookings?show=${show.show_id}`}>{show.title}</a>
                <p class="soft">
                  {dateAndTime(show.starts_at_local)}, {show.hall_name}
                </p>
              </th>
              <td class="number">{count(show.seats)}</td>
              <td class="number">{count(show.sold)}</td>
              <td class="number">{percent(seatsOf([show]).share)}</td>
            </tr>
          ))}
          <tr class="sum">
            <th scope="row">{text.sum}</th>
            <td class="number">{count(all.seats)}</td>
            <td class="number">{count(all.sold)}</td>
            <td class="number">{percent(all.share)}</td>
          </tr>
        </Table>
      </div>
    </Dialog>
  );
}
