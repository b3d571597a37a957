import { useState } from 'preact/hooks';

import type { SeatType } from '../../api/types.ts';
import { halls as text } from '../../text/halls.ts';
import { ui } from '../../text/ui.ts';
import { Button } from '../../ui/button.tsx';
import { useSubmit } from '../../ui/hooks.ts';
import { Note } from '../frame/note.tsx';
import { useUnsaved } from '../frame/use-unsaved.ts';
import { Actions } from './actions.tsx';
import { Grid, type Mark } from './grid.tsx';
import { useHistory } from './history.ts';
import { faultsOf, paint, type Plan, seatCount, widthOf } from './plan.ts';
import { Preview } from './preview.tsx';
import { SEAT_TYPES, useSeatPictures } from './symbols.ts';

/** `undefined` removes seats. */
const TOOLS: (SeatType | undefined)[] = [...SEAT_TYPES, undefined];
const FAULTS_SHOWN = 5;

interface Props {
  initial: Plan;
  isNew: boolean;
  /** Checks the fields outside the editor before saving. */
  validate?: () => boolean;
  onSave: (plan: Plan) => Promise<void>;
}

export function Editor({ initial, isNew, validate, onSave }: Props) {
  const { present: plan, change, undo, redo } = useHistory(initial);
  const [type, setType] = useState<SeatType | undefined>('premium');
  const [lastMark, mark] = useState<Mark>();
  // Undo and redo can remove the marked row or column.
  const exists = lastMark && ('row' in lastMark ? lastMark.row < plan.length : lastMark.column < widthOf(plan));
  const marked = exists ? lastMark : undefined;
  const [saved, setSaved] = useState(isNew ? undefined : initial);
  const pictures = useSeatPictures();
  const faults = faultsOf(plan);
  const { busy, problem, run } = useSubmit(async () => {
    if (validate && !validate()) return;
    await onSave(plan);
    setSaved(plan);
  });

  useUnsaved(plan !== saved && !isNew);

  return (
    <div class="editor seat-colours" style={pictures}>
      <div class="tools">
        <fieldset>
          <legend class="hidden">{text.tool}</legend>
          {TOOLS.map(tool => (
            <label key={tool}>
              <input type="radio" name="tool" checked={tool === type} onChange={() => setType(tool)} />
              <span class={`picture ${tool ?? ''}`} />
              {tool ? ui.seatTypes[tool] : text.aisle}
            </label>
          ))}
        </fieldset>
        <div class="steps">
          <Button disabled={!undo} onClick={undo}>
            {text.undo}
          </Button>
          <Button disabled={!redo} onClick={redo}>
            {text.redo}
          </Button>
          <Button primary busy={busy} disabled={faults.length > 0 || plan === saved} onClick={run}>
            {text.save(seatCount(plan))}
          </Button>
        </div>
      </div>
      <Actions plan={plan} marked={marked} type={type} onChange={next => change(() => next)} onMark={mark} />
      {faults.length > 0 && (
        <ul class="notice bad" role="status">
          {faults.slice(0, FAULTS_SHOWN).map(fault => (
            <li key={JSON.stringify(fault)}>{text.fault(fault)}</li>
          ))}
        </ul>
      )}
      <Note problem={problem} />
      <div class="sides">
        <div class="panel">
          <p class="screen" aria-hidden="true">
            {text.screen}
          </p>
          <Grid
            plan={plan}
            marked={marked}
            onMark={next => mark(JSON.stringify(next) === JSON.stringify(marked) ? undefined : next)}
            onPaint={(places, joins) =>
              change(before => places.reduce((plan, [row, at]) => paint(plan, row, at, type), before), joins)
            }
          />
        </div>
        <Preview plan={plan} />
      </div>
      <p class="soft">{text.keys}</p>
    </div>
  );
}
