import type { Hall, Seat } from '../../seat-map/seats.ts';
import { similarSeat } from '../../seat-map/similar.ts';
import { soldOut as text } from '../../text/sold-out.ts';
import { ui } from '../../text/ui.ts';
import { Button } from '../../ui/button.tsx';

interface Props {
  hall: Hall;
  lost: Seat[];
  chosen: Seat[];
  isFree: (seat: Seat) => boolean;
  onTake: (seat: Seat, replaced: Seat) => void;
  onClose: () => void;
}

/** Lists selected seats that another customer has taken, and offers similar ones. */
export function LostSeats({ hall, lost, chosen, isFree, onTake, onClose }: Props) {
  const near = [...chosen];
  return (
    <div role="alert" class="lost">
      {lost.map(seat => {
        const instead = similarSeat(hall, seat, near, isFree);
        if (instead) near.push(instead);
        return (
          <p key={seat.name} class="notice">
            {text.lost(seat.name)}{' '}
            {instead && <Button onClick={() => onTake(instead, seat)}>{text.take(instead.name)}</Button>}
          </p>
        );
      })}
      <button type="button" class="link" onClick={onClose}>
        {ui.close}
      </button>
    </div>
  );
}
