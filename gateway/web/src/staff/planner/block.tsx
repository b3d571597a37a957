// One show on the board, with its advertising before the film and its cleaning after it.

import type { JSX } from 'preact';

import { planner as text } from '../../text/planner.ts';
import { paletteOf } from '../../ui/poster/palette.ts';
import { showFacts } from '../../ui/show-facts.tsx';
import type { Facts } from './facts.ts';
import { placeOf, type Scale } from './layout.ts';
import { timeName } from './names.ts';
import { type Item, takesPlace } from './plan.ts';
import type { Slot } from './week.ts';

export function coloursOf(film: string) {
  const { ground, paper } = paletteOf(film);
  return { '--film-ground': ground, '--film-ink': paper };
}

const Face = ({ slot, facts, remark }: { slot: Slot; facts: Facts; remark?: string | undefined }) => (
  <>
    <span>
      <strong>{timeName(slot)}</strong> {remark}
    </span>{' '}
    <span class="title">{facts.film.title}</span>
  </>
);

type Props = JSX.IntrinsicElements['button'] & {
  item: Item;
  scale: Scale;
  /** Its hall and its day, in words. */
  lane: string;
  isEarly: boolean;
  isLifted: boolean;
  isOver: boolean;
};

export function Block({ item, scale, lane, isEarly, isLifted, isOver, ...button }: Props) {
  const { facts, state, show } = item;
  const { sold = 0, total = 1 } = show?.availability ?? {};
  const hidden = facts.visibility === 'public' ? undefined : text.states[facts.visibility];
  const remark = takesPlace(item) ? (hidden ?? (sold ? `${sold}/${total}` : undefined)) : text.states.canceled;
  const name = [
    // The visible words come first, because voice control finds the button by them.
    [timeName(item), remark, facts.film.title].filter(Boolean).join(' '),
    lane,
    ...showFacts(facts as Parameters<typeof showFacts>[0]),
    state !== 'published' && text.states[state],
    hidden,
    isEarly && text.states.overlap,
    show && takesPlace(item) && text.sold(sold, total),
  ]
    .filter(part => part && part !== remark)
    .join(', ');
  const classes = [state, isEarly && 'early', isLifted && 'lifted', isOver && 'over'].filter(Boolean).join(' ');
  return (
    <li class={classes} style={{ ...placeOf(scale, item.minute, facts), ...coloursOf(facts.film.id) }}>
      <button type="button" class="block" data-stop={item.id} aria-label={name} title={name} {...button}>
        <Face slot={item} facts={facts} remark={remark} />
      </button>
    </li>
  );
}

/** Where a dragged show would be. */
export const Ghost = ({
  slot,
  facts,
  scale,
  isEarly,
}: {
  slot: Slot;
  facts: Facts;
  scale: Scale;
  isEarly: boolean;
}) => (
  <li
    class={isEarly ? 'ghost early' : 'ghost'}
    aria-hidden="true"
    style={{ ...placeOf(scale, slot.minute, facts), ...coloursOf(facts.film.id) }}
  >
    <div class="block">
      <Face slot={slot} facts={facts} />
    </div>
  </li>
);
