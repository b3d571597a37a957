import { seatList } from '../../order/places.ts';
import { seating as text } from '../../text/seating.ts';
import { Table } from '../frame/table.tsx';
import type { Proposal } from './move.ts';

type Booking = Proposal['bookings'][number];
type Either = Pick<Booking, 'reservation_id' | 'reference' | 'status' | 'imported'>;

const remarks = ({ status, imported }: Either, ...more: (string | false)[]) =>
  [...more, status === 'reserved' && text.remarks.unpaid, imported && text.remarks.imported].filter(Boolean).join(', ');

/** In another tab, so that the proposal stays open. */
const Reference = ({ reservation_id, reference }: Either) => (
  <th scope="row">
    <a href={`/staff/bookings?reservation=${reservation_id}`} target="_blank" rel="noreferrer">
      {reference}
    </a>
  </th>
);

/** What the move means for those who get seats. The ones who are worse off come first. */
export function Placed({ bookings, unplaced, lifted_blocks }: Proposal) {
  const count = (has: (booking: Booking) => boolean) => bookings.filter(has).length;
  const drawbacks = [
    [count(booking => booking.is_split), text.split],
    [count(booking => booking.is_downgraded), text.downgraded],
    [count(booking => booking.imported), text.imported],
    [lifted_blocks, text.liftedBlocks],
  ] as const;
  const notes = drawbacks.filter(([count]) => count).map(([count, sentence]) => sentence(count));
  const harm = ({ is_split, is_downgraded }: Booking) => Number(is_split) + Number(is_downgraded);
  return (
    <>
      {bookings.length ? <p>{text.fit(bookings.length)}</p> : !unplaced.length && <p>{text.noBookings}</p>}
      {notes.length > 0 && <p class="notice">{notes.join(' ')}</p>}
      {bookings.length > 0 && (
        <details open={bookings.length <= 6}>
          <summary>{text.proposal}</summary>
          <Table label={text.proposal} heads={[text.booking, text.before, text.after, text.remark]}>
            {bookings
              .toSorted((a, b) => harm(b) - harm(a))
              .map(booking => (
                <tr key={booking.reservation_id}>
                  <Reference {...booking} />
                  <td>{seatList(booking.from)}</td>
                  <td>{seatList(booking.to)}</td>
                  <td>
                    {remarks(
                      booking,
                      booking.is_split && text.remarks.split,
                      booking.is_downgraded && text.remarks.downgraded,
                    )}
                  </td>
                </tr>
              ))}
          </Table>
        </details>
      )}
    </>
  );
}

export const Unplaced = ({ unplaced }: Proposal) => (
  <>
    <h3>{text.unplaced(unplaced.length)}</h3>
    <Table label={text.unplaced(unplaced.length)} heads={[text.booking, text.seats, text.remark]}>
      {unplaced.map(booking => (
        <tr key={booking.reservation_id}>
          <Reference {...booking} />
          <td>{seatList(booking.seats)}</td>
          <td>{remarks(booking, booking.wheelchair_places > 0 && text.remarks.wheelchair)}</td>
        </tr>
      ))}
    </Table>
    {unplaced.some(booking => booking.imported) && <p class="notice">{text.refundElsewhere}</p>}
  </>
);
