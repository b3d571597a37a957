import type { SeatType } from '../../api/types.ts';
import { halls as text } from '../../text/halls.ts';
import { Button } from '../../ui/button.tsx';
import type { Mark } from './grid.tsx';
import * as plans from './plan.ts';
import type { Plan } from './plan.ts';

interface Props {
  plan: Plan;
  marked: Mark | undefined;
  type: SeatType | undefined;
  onChange: (plan: Plan) => void;
  onMark: (mark: Mark | undefined) => void;
}

/** What can be done with the marked row or column, or with the whole hall. */
export function Actions({ plan, marked, type, onChange, onMark }: Props) {
  /** `next` is the mark after the change; null removes it. */
  const action = (name: string, change: () => Plan, next: Mark | null = marked ?? null) => (
    <Button
      onClick={() => {
        onChange(change());
        onMark(next ?? undefined);
      }}
    >
      {name}
    </Button>
  );
  if (!marked) {
    return (
      <p class="plan-actions">
        {action(text.addRow, () => plans.insertRow(plan, plan.length, false))}
        {action(text.addColumn, () => plans.insertColumn(plan, plans.widthOf(plan)))}
        {action(text.renameAll, () => plans.renameAll(plan))}
        <span class="soft">{text.markHint}</span>
      </p>
    );
  }
  if ('column' in marked) {
    const at = marked.column;
    return (
      <p class="plan-actions">
        <strong>{text.column(at + 1)}</strong>
        {action(text.fill, () => plans.paintColumn(plan, at, type))}
        {action(text.aisleBefore, () => plans.insertColumn(plan, at), { column: at + 1 })}
        {action(text.aisleAfter, () => plans.insertColumn(plan, at + 1))}
        {action(text.removeColumn, () => plans.removeColumn(plan, at), null)}
      </p>
    );
  }
  const { row } = marked;
  const current = plan[row]!;
  return (
    <p class="plan-actions">
      {current.name ? (
        <label>
          {text.rowName}{' '}
          <input
            value={current.name}
            maxLength={plans.ROW_NAME_LENGTH}
            onChange={event => onChange(plans.renameRow(plan, row, event.currentTarget.value))}
          />
        </label>
      ) : (
        <strong>{text.crossAisle}</strong>
      )}
      {action(text.fill, () => plans.paintRow(plan, row, type))}
      {current.name && (
        <>
          {action(text.shift, () => plans.shiftRow(plan, row))}
          {action(text.numberFromLeft, () => plans.renumberRow(plan, row, 'left'))}
          {action(text.numberFromRight, () => plans.renumberRow(plan, row, 'right'))}
        </>
      )}
      {action(text.rowBehind, () => plans.insertRow(plan, row + 1, false), { row: row + 1 })}
      {action(text.aisleBehind, () => plans.insertRow(plan, row + 1, true))}
      {action(text.removeRow, () => plans.removeRow(plan, row), null)}
    </p>
  );
}
