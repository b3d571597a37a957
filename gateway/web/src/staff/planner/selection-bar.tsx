// What can be done with the selected shows.

import { planner as text } from '../../text/planner.ts';
import { Button } from '../../ui/button.tsx';
import { type Desk, idsOf, openOnes } from './desk.ts';
import { changed, type Item, without } from './plan.ts';

/** New shows are removed at once. Canceling a published one needs a reason. */
export function removeShows(desk: Desk, items: Item[]): void {
  if (items.some(({ state }) => state !== 'new')) return desk.open({ dialog: 'cancel', items });
  desk.store.change(without(desk.store.plan, idsOf(items)));
  desk.say(text.removed(items.length));
}

export function SelectionBar({ desk }: { desk: Desk }) {
  const { selected, store } = desk;
  const items = openOnes(desk, selected);
  const edited = selected.filter(({ state }) => state === 'changed' || state === 'canceling');
  const drafts = items.filter(({ facts }) => facts.visibility === 'draft');
  const makePublic = () =>
    store.change(changed(store.plan, drafts, ({ facts }) => ({ ...facts, visibility: 'public' })));
  const show = selected.length === 1 ? selected[0]!.show : undefined;
  const hasBegun = show?.status === 'scheduled' && Date.parse(show.starts_at) <= desk.now;
  const action = (label: string, onClick: () => void) => (
    <Button class="small" onClick={onClick}>
      {label}
    </Button>
  );
  return (
    <div class="selection" role="group" aria-label={text.selection}>
      <strong>{text.selected(selected.length)}</strong>
      {selected.length === 1 && action(text.open, () => desk.open({ dialog: 'show', item: selected[0]! }))}
      {items.length > 0 && action(text.move, () => desk.open({ dialog: 'move', items }))}
      {items.length > 0 && action(text.replace, () => desk.open({ dialog: 'replace', items }))}
      {action(text.repeat, () => desk.open({ dialog: 'repeat', items: selected }))}
      {drafts.length > 0 && action(text.makePublic, makePublic)}
      {hasBegun && action(text.cancel, () => desk.open({ dialog: 'cancel-begun', show }))}
      {items.length > 0 && action(text.remove, () => removeShows(desk, items))}
      {edited.length > 0 && action(text.revert, () => store.change(without(store.plan, idsOf(edited))))}
      {selected.length < desk.visible.length && action(text.selectAll, () => desk.select(idsOf(desk.visible)))}
      <button type="button" class="close" aria-label={text.selectNone} onClick={() => desk.select([])}>
        ×
      </button>
    </div>
  );
}
