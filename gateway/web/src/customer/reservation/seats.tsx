import type { Reservation } from '../../api/types.ts';
import { orderedCategory } from '../../order/lines.ts';
import { isAnonymous, seatLabel } from '../../order/places.ts';
import { booking as text } from '../../text/booking.ts';
import { ui } from '../../text/ui.ts';
import { money } from '../../ui/money.ts';

/** What was booked. If the reservation has a breakdown, only that states prices, so that the page has one sum. */
export const Seats = ({ reservation: { seats, total, breakdown } }: { reservation: Reservation }) => (
  <table class="seats">
    <caption class="hidden">{text.seats}</caption>
    <tbody>
      {seats.map(({ seat, type, category, price }) => (
        <tr key={seat}>
          <th scope="row">{seatLabel(seat)}</th>
          <td>
            {orderedCategory(category, breakdown)}
            {type !== 'standard' && !isAnonymous(seat) && `, ${ui.seatTypes[type]}`}
          </td>
          {!breakdown && <td>{money(price)}</td>}
        </tr>
      ))}
    </tbody>
    {!breakdown && (
      <tfoot>
        <tr>
          <th scope="row" colSpan={2}>
            {text.total}
          </th>
          <td>{money(total)}</td>
        </tr>
      </tfoot>
    )}
  </table>
);
