import { useState } from 'preact/hooks';

import type { Hall, Seat } from '../../seat-map/seats.ts';
import { show as text } from '../../text/show.ts';
import { ui } from '../../text/ui.ts';

interface Props {
  hall: Hall;
  chosen: Seat[];
  isFree: (seat: Seat) => boolean;
  onPick: (seat: Seat) => void;
}

/** Seat selection without the map: a row, then its free seats. */
export function SeatList({ hall, chosen, isFree, onPick }: Props) {
  const [row, setRow] = useState(hall.rows[Math.floor(hall.rows.length / 2)]![0]!.row);
  const seats = hall.rows.find(seats => seats[0]!.row === row)!;
  return (
    <>
      <label>
        {text.row}{' '}
        <select value={row} onChange={event => setRow(event.currentTarget.value)}>
          {hall.rows.map(([first]) => (
            <option key={first!.row} value={first!.row}>
              {first!.row}
            </option>
          ))}
        </select>
      </label>
      <ul>
        {seats
          .filter(seat => isFree(seat) || chosen.includes(seat))
          .map(seat => (
            <li key={seat.name}>
              <label>
                <input type="checkbox" checked={chosen.includes(seat)} onChange={() => onPick(seat)} />
                {seat.name} {seat.type !== 'standard' && <span class="soft">{ui.seatTypes[seat.type]}</span>}
              </label>
            </li>
          ))}
      </ul>
    </>
  );
}
