import { PLACE_TYPES, type Places } from '../../seat-map/places.ts';
import type { Hall } from '../../seat-map/seats.ts';
import { freeSeating as text } from '../../text/free-seating.ts';
import { Table } from '../frame/table.tsx';
import { Unblock } from './blocks.tsx';

const STATUSES = ['f', 'h', 's', 'b'] as const;

/** Takes the place of the map in a show with free seating. */
export function PlacesLeft({ showId, hall, places }: { showId: string; hall: Hall; places: Places }) {
  const types = PLACE_TYPES.filter(type => hall.seats.some(seat => seat.type === type));
  const blocked = types.flatMap(type => places.all(type, 'b'));
  const heads = STATUSES.map(status => ({ text: text.statuses[status], number: true }));
  return (
    <section class="places-left panel stack">
      <h2>{text.title}</h2>
      <Table label={text.title} heads={[{ text: text.title, hidden: true }, ...heads]}>
        {types.map(type => (
          <tr key={type}>
            <th scope="row">{text.types[type]}</th>
            {STATUSES.map(status => (
              <td key={status} class="number">
                {places.all(type, status).length}
              </td>
            ))}
          </tr>
        ))}
      </Table>
      {blocked.length > 0 && <Unblock showId={showId} seats={blocked} onDone={() => undefined} />}
    </section>
  );
}
