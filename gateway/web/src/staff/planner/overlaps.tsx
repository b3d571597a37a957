// Shows that begin before their hall is free.

import { call } from '../../api/client.ts';
import type { HallConflict } from '../../api/types.ts';
import { planner as text } from '../../text/planner.ts';
import { Button } from '../../ui/button.tsx';
import { useLoad } from '../../ui/hooks.ts';
import { dateAndTime } from '../../ui/time.ts';
import type { Desk } from './desk.ts';
import { withRoom } from './edits.ts';
import { slotOf } from './week.ts';

/** Those of the week on the board. */
export const Overlaps = ({ desk, early }: { desk: Desk; early: Set<string> }) => (
  <div class="overlaps">
    <strong role="status">{text.overlaps(early.size)}</strong>
    <Button class="small" onClick={() => desk.store.change(withRoom(desk, desk.store.plan, desk.items, early))}>
      {text.makeRoom}
    </Button>
    <Button class="small" onClick={() => desk.select([...early])}>
      {text.selectThem}
    </Button>
  </div>
);

const named = ({ title, starts_at_local }: HallConflict['first']) => `${title}, ${dateAndTime(starts_at_local)}`;

/** The published ones of other weeks, each with a link to its day. */
export function OverlapsElsewhere({ desk, onChoose }: { desk: Desk; onChoose: (day: string) => void }) {
  const { data } = useLoad(
    () => call('get', '/v1/cinemas/{id}/conflicts', { path: { id: desk.cinema.id } }),
    [desk.days[0], desk.store.key],
  );
  const dayOf = ({ second }: HallConflict) => slotOf(desk.zone, second.starts_at).day;
  const conflicts = data?.conflicts.filter(conflict => !desk.days.includes(dayOf(conflict)));
  if (!conflicts?.length) return null;
  return (
    <div class="notice bad">
      <p>{text.elsewhere}</p>
      <ul>
        {conflicts.map(conflict => {
          const { hall_name, first, second, overlap_min } = conflict;
          return (
            <li key={first.id + second.id}>
              <button type="button" class="link" onClick={() => onChoose(dayOf(conflict))}>
                {text.overlap(hall_name, named(first), named(second), overlap_min)}
              </button>
            </li>
          );
        })}
      </ul>
    </div>
  );
}
