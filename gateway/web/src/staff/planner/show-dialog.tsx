// A show of the board: its sales and links for all staff, and its form for managers.

import type { FieldError, Show } from '../../api/types.ts';
import { planner as text } from '../../text/planner.ts';
import { staff } from '../../text/staff.ts';
import { Button } from '../../ui/button.tsx';
import { Dialog } from '../../ui/dialog.tsx';
import { saleEndsAt } from '../../ui/sale.ts';
import { ShowFacts } from '../../ui/show-facts.tsx';
import { clockTime, dateAndTime } from '../../ui/time.ts';
import { localTime } from '../frame/days.ts';
import { Occupancy } from '../frame/occupancy.tsx';
import type { Desk } from './desk.ts';
import { isOpen, type Item, without } from './plan.ts';
import { removeShows } from './selection-bar.tsx';
import { ShowForm } from './show-form.tsx';

interface Props {
  desk: Desk;
  item: Item;
  errors?: FieldError[] | undefined;
  onClose: () => void;
}

export function ShowDialog({ desk, item, errors, onClose }: Props) {
  const { show, state, facts } = item;
  const isEditable = desk.canEdit && isOpen(item, desk.now);
  const revert = () => {
    desk.store.change(without(desk.store.plan, [item.id]));
    onClose();
  };
  const remove = () => {
    onClose();
    removeShows(desk, [item]);
  };
  const actions = (
    <>
      {state === 'changed' && <Button onClick={revert}>{text.revert}</Button>}
      <Button class="danger" onClick={remove}>
        {state === 'new' ? text.remove : text.cancel}
      </Button>
    </>
  );
  return (
    <Dialog title={facts.film.title} onClose={onClose}>
      <div class="wide-dialog">
        {show && <Published desk={desk} show={show} isEditable={isEditable} />}
        {isEditable && (
          <ShowForm desk={desk} initial={facts} item={item} errors={errors} actions={actions} onDone={onClose} />
        )}
        {desk.canEdit && state === 'canceling' && (
          <p class="notice">
            {text.cancelMeans(show?.availability.sold ?? 0)} <Button onClick={revert}>{text.keepShow}</Button>
          </p>
        )}
      </div>
    </Dialog>
  );
}

function Published({ desk, show, isEditable }: { desk: Desk; show: Show; isEditable: boolean }) {
  const { id, status, visibility } = show;
  const isOnSale = status === 'scheduled' && visibility !== 'draft' && saleEndsAt(show, 'counter') > desk.now;
  const address = `${location.origin}/shows/${id}`;
  return (
    <div class="as-published">
      <p>
        {dateAndTime(show.starts_at_local)} – {clockTime(localTime(desk.zone, show.ends_at))}, {show.hall_name}{' '}
        {status === 'canceled' && <span class="badge">{text.states.canceled}</span>}
      </p>
      {!isEditable && <ShowFacts show={show} full />}
      <Occupancy seats={show.availability} />
      <p class="actions">
        {isOnSale && (
          <a class="button small" href={`/staff/till?show=${id}`}>
            {staff.sell}
          </a>
        )}
        <a class="button small" href={`/staff/bookings?show=${id}`}>
          {staff.pages.bookings}
        </a>
        {isEditable && (
          <Button class="small" onClick={() => desk.open({ dialog: 'hall', show })}>
            {text.moveHall}
          </Button>
        )}
        {desk.canEdit && (
          <a class="button small" href={`/staff/films?film=${show.movie_id}`}>
            {text.editFilm}
          </a>
        )}
      </p>
      {visibility === 'private' && (
        <p class="address">
          {text.link}: <a href={address}>{address}</a>
        </p>
      )}
    </div>
  );
}
