// Lists the conflicts of the plan, and publishes it when there are none.

import { useEffect, useMemo } from 'preact/hooks';

import { isSettled } from '../../api/attempt.ts';
import { call } from '../../api/client.ts';
import { Problem } from '../../api/problem.ts';
import { planner as text } from '../../text/planner.ts';
import { Button } from '../../ui/button.tsx';
import { Dialog } from '../../ui/dialog.tsx';
import { useLoad, useSubmit } from '../../ui/hooks.ts';
import { toast } from '../../ui/toast.tsx';
import { Note } from '../frame/note.tsx';
import { newKey } from '../prices/rates.ts';
import { Conflicts } from './conflicts.tsx';
import type { Desk } from './desk.ts';
import { showName } from './names.ts';
import { without } from './plan.ts';
import { doneOf, isListed, LISTS, MOST_ENTRIES, type Outcome, publicationOf, ticketsOf } from './publication.ts';
import type { Programme } from './use-programme.ts';

const COUNTS = { create: text.toCreate, change: text.toChange, cancel: text.toCancel };

export function PublishDialog({ desk, programme, onClose }: { desk: Desk; programme: Programme; onClose: () => void }) {
  const { store } = desk;
  const { plan } = store;
  const publication = useMemo(() => publicationOf(plan), [plan]);
  const { body, ids } = publication;
  const isTooLarge = LISTS.some(list => ids[list].length > MOST_ENTRIES);
  const isEmpty = LISTS.every(list => !ids[list].length);
  const send = (key: string, dry_run?: true) =>
    call('post', '/v1/cinemas/{id}/programme', { path: { id: desk.cinema.id }, query: { dry_run }, body, key });

  const check = useLoad(async () => {
    // The shows of an interrupted publication would seem to be in its way.
    const skips = isTooLarge || isEmpty || store.key;
    return { publication, conflicts: skips ? [] : (await send(newKey(), true)).conflicts };
  }, [publication]);

  const publish = useSubmit(async () => {
    const key = store.key ?? newKey();
    store.setKey(key);
    const outcome = await send(key).catch((error: unknown) => {
      if (error instanceof Problem && error.code === 'programme-conflicts') return error.members.publication as Outcome;
      if (error instanceof Problem && isSettled(error)) store.setKey(undefined);
      throw error;
    });
    await programme.follow(shows => isListed(plan, outcome, shows, programme.range));
    const done = doneOf(publication, outcome);
    if (done.length) store.reset(without(plan, done));
    else store.setKey(undefined);
    if (outcome.conflicts.length) return check.update(() => ({ publication, conflicts: outcome.conflicts }));
    toast(text.published);
    desk.select([]);
    onClose();
  });
  useEffect(() => void (store.key && publish.run()), []);
  useEffect(() => void (isEmpty && onClose()), [isEmpty]);

  const discardAll = () => {
    store.change({});
    toast(text.discarded);
  };
  // A conflict that was just resolved stays until the next check has its result, so that the others do not jump.
  const checked = check.data;
  const isChecked = checked?.publication === publication;
  const isReady = isChecked && !checked.conflicts.length && !isTooLarge;
  const { notified, refunded } = ticketsOf(plan, desk.shows);
  const name = (facts: (typeof plan)[string]['facts']) => showName(desk.zone, desk.halls, facts);
  return (
    <Dialog title={text.publish} onClose={() => publish.busy || onClose()}>
      <div class="wide-dialog publish">
        {LISTS.filter(list => ids[list].length).map(list => (
          <details key={list}>
            <summary>{COUNTS[list](ids[list].length)}</summary>
            <ul>
              {ids[list].map(id => {
                const { facts, was } = plan[id]!;
                const before = was && name(was.facts);
                return (
                  <li key={id}>
                    {name(facts)} {before && before !== name(facts) && <span class="soft">{text.was(before)}</span>}
                  </li>
                );
              })}
            </ul>
          </details>
        ))}
        {notified > 0 && <p class="notice">{text.notified(notified)}</p>}
        {refunded > 0 && <p class="notice">{text.refunded(refunded)}</p>}
        {isTooLarge && <p class="notice bad">{text.tooMany(MOST_ENTRIES)}</p>}
        <p role="status" class="verdict">
          {isChecked
            ? checked.conflicts.length
              ? text.conflicts(checked.conflicts.length)
              : isReady && text.noConflicts
            : !check.problem && text.checking}
        </p>
        {checked && <Conflicts desk={desk} programme={programme} {...checked} />}
        {publish.problem && store.key && <p class="notice">{text.interrupted}</p>}
        <Note problem={publish.problem ?? check.problem} />
        <p class="actions">
          <Button primary busy={publish.busy} disabled={!isReady} onClick={() => void publish.run()}>
            {publish.problem && store.key ? text.resume : text.publishNow}
          </Button>
          {(check.problem || (isChecked && !isReady)) && (
            <Button onClick={() => void check.reload()}>{text.checkAgain}</Button>
          )}
          {!store.key && (
            <Button class="danger" onClick={discardAll}>
              {text.discardAll}
            </Button>
          )}
        </p>
      </div>
    </Dialog>
  );
}
