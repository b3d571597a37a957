// Lists the halls of the chosen cinema.

import { call } from '../../api/client.ts';
import type { Cinema } from '../../api/types.ts';
import { halls as text } from '../../text/halls.ts';
import { staff } from '../../text/staff.ts';
import { hallAttributes } from '../../ui/hall-attributes.ts';
import { useLoad } from '../../ui/hooks.ts';
import { mountStaff } from '../frame/staff-page.tsx';
import { Loaded, PageHead, Table } from '../frame/table.tsx';
import { isPlanner } from '../frame/workplace.ts';

const HEADS = [
  text.name,
  { text: text.seats, number: true },
  text.seating,
  { text: text.cleaning, number: true },
  text.attributes,
];

function Halls({ cinema: { id } }: { cinema: Cinema }) {
  const loaded = useLoad(async () => {
    const { halls } = await call('get', '/v1/cinemas/{id}', { path: { id } });
    return halls.sort((a, b) => Number(a.retired) - Number(b.retired));
  });
  return (
    <>
      <PageHead title={staff.pages.halls}>
        {isPlanner() && (
          <a class="button primary" href="/staff/halls/new">
            {text.add}
          </a>
        )}
      </PageHead>
      <Loaded of={loaded}>
        {halls =>
          halls.length ? (
            <Table label={staff.pages.halls} heads={HEADS}>
              {halls.map(hall => (
                <tr key={hall.id}>
                  <th scope="row">
                    <a href={`/staff/halls/${hall.id}`}>{hall.name}</a>{' '}
                    {hall.retired && <span class="badge off">{text.retired}</span>}
                  </th>
                  <td class="number">{hall.capacity}</td>
                  <td>{hall.free_seating ? text.freeSeating : text.numbered}</td>
                  <td class="number">
                    {hall.cleaning_min} {text.minutes}
                  </td>
                  <td>{hallAttributes(hall.attributes)}</td>
                </tr>
              ))}
            </Table>
          ) : (
            <p class="blank">{text.none}</p>
          )
        }
      </Loaded>
    </>
  );
}

mountStaff(staff.pages.halls, Halls);
