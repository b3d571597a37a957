import { call } from '../../api/client.ts';
import { demand as text } from '../../text/demand.ts';
import { useLoad } from '../../ui/hooks.ts';
import { dateAndTime } from '../../ui/time.ts';
import { Table } from '../frame/table.tsx';
import { useEvery } from '../frame/use-every.ts';

const REFRESH_MS = 60_000;

/** The coming shows for which customers wait: candidates for a larger hall, or for one more show. */
export function DemandOfCinema({ id }: { id: string }) {
  const { data, reload } = useLoad(() => call('get', '/v1/cinemas/{id}/waiting-lists', { path: { id } }), [id]);
  useEvery(REFRESH_MS, reload);
  if (!data?.items.length) return null;
  const numbers = [text.seats, text.parties].map(text => ({ text, number: true }));
  return (
    <section style={{ marginTop: 'var(--s3)' }}>
      <h2 style={{ fontSize: 'var(--large)' }}>{text.lists}</h2>
      <Table label={text.lists} heads={[text.film, text.start, text.hall, ...numbers]}>
        {data.items.map(({ show_id, show, waiting }) => (
          <tr key={show_id}>
            <td>
              <a href={`/staff/bookings?show=${show_id}`}>{show.title}</a>
            </td>
            <td>{dateAndTime(show.starts_at_local)}</td>
            <td>{show.hall_name}</td>
            <td class="number">{waiting.seats}</td>
            <td class="number">{waiting.entries}</td>
          </tr>
        ))}
      </Table>
      {data.truncated && <p class="soft">{text.truncated}</p>}
    </section>
  );
}
