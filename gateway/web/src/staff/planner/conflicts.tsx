// What stands in the way of publishing, each with the ways to resolve it.

import { call } from '../../api/client.ts';
import { planner as text } from '../../text/planner.ts';
import { Button } from '../../ui/button.tsx';
import { useLoad } from '../../ui/hooks.ts';
import { sentence } from '../frame/form.tsx';
import type { Desk } from './desk.ts';
import { type Facts, factsOf } from './facts.ts';
import { showName } from './names.ts';
import { isOpen, type Item, rebased, without } from './plan.ts';
import type { Conflict, Publication } from './publication.ts';
import type { Programme } from './use-programme.ts';

interface Props {
  desk: Desk;
  programme: Programme;
  publication: Publication;
  conflicts: Conflict[];
}

export function Conflicts({ desk, programme, publication: { ids }, conflicts }: Props) {
  const find = (id: string | null | undefined) => desk.items.find(item => item.id === id);
  return (
    <ul class="conflicts">
      {conflicts.map(conflict => {
        const { list, index, with_show, with_entry } = conflict;
        const item = find(ids[list][index]);
        const other = find(with_entry ? ids[with_entry.list][with_entry.index] : with_show);
        return (
          item && desk.store.plan[item.id] && <Entry key={item.id} {...{ desk, programme, conflict, item, other }} />
        );
      })}
    </ul>
  );
}

interface EntryProps extends Pick<Props, 'desk' | 'programme'> {
  conflict: Conflict;
  item: Item;
  /** The show that is in the way, if it is known here. */
  other: Item | undefined;
}

function Entry({ desk, programme, conflict: { code, detail, errors }, item, other }: EntryProps) {
  const { store } = desk;
  const name = (facts: Facts) => showName(desk.zone, desk.halls, facts);
  const isOutdated = code === 'show-changed';
  const { data: theirs } = useLoad(async () => {
    const request = { path: { id: item.id }, headers: { 'cache-control': 'no-cache' } };
    return isOutdated ? call('get', '/v1/shows/{id}', request) : undefined;
  }, [isOutdated]);
  const resolve = (plan: typeof store.plan) => {
    if (theirs) programme.put(theirs);
    store.change(plan);
  };
  const why = other
    ? text.busyWith(name(other.facts))
    : (text.codes[code]
      ?? (errors.length ? errors.map(({ field, message }) => `${field}: ${message}`).join('; ') : sentence(detail)));
  return (
    <li>
      <strong>{name(item.facts)}</strong>
      <p>
        {why} {theirs && text.theirs(name(factsOf(theirs)))}
      </p>
      <p class="actions">
        {theirs && (
          <Button class="small" onClick={() => resolve(rebased(store.plan, theirs))}>
            {text.keepMine}
          </Button>
        )}
        {!isOutdated && isOpen(item, desk.now) && (
          <Button class="small" onClick={() => desk.open({ dialog: 'show', item, errors })}>
            {text.open}
          </Button>
        )}
        {code === 'bookings-do-not-fit' && item.show && (
          <Button
            class="small"
            onClick={() => desk.open({ dialog: 'hall', show: item.show!, hall: item.facts.hall_id })}
          >
            {text.moveHall}
          </Button>
        )}
        <Button class="small" onClick={() => resolve(without(store.plan, [item.id]))}>
          {item.state === 'new' ? text.remove : text.discard}
        </Button>
      </p>
    </li>
  );
}
