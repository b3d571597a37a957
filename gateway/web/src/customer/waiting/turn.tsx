// An entry that waits, and one whose turn has come.

import type { ComponentChildren } from 'preact';
import { useEffect, useRef, useState } from 'preact/hooks';

import { call } from '../../api/client.ts';
import type { WaitingEntry } from '../../api/types.ts';
import { waiting as text } from '../../text/waiting.ts';
import { Button } from '../../ui/button.tsx';
import { useSubmit } from '../../ui/hooks.ts';
import { ProblemNote } from '../../ui/problem.tsx';
import { dateAndTime } from '../../ui/time.ts';

function Turn({ title, entry, children }: { title: string; entry: WaitingEntry; children: ComponentChildren }) {
  const heading = useRef<HTMLHeadingElement>(null);
  // The button that led here is gone.
  useEffect(() => heading.current?.focus(), []);
  return (
    <section class="turn">
      <h2 ref={heading} tabIndex={-1}>
        {title}
      </h2>
      <strong role="status">{text.wish(entry.seats, entry.wheelchair)}</strong>
      {children}
    </section>
  );
}

export function Place({ entry, onEntry }: { entry: WaitingEntry; onEntry: (entry: WaitingEntry) => void }) {
  const path = { id: entry.show_id };
  const body = { seats: entry.seats - 1, wheelchair: entry.wheelchair };
  const [isLeaving, setLeaving] = useState(false);
  const reduce = useSubmit(async () => onEntry(await call('put', '/v1/shows/{id}/waiting-list/me', { path, body })));
  const leave = useSubmit(async () => onEntry(await call('delete', '/v1/shows/{id}/waiting-list/me', { path })));
  return (
    <Turn title={text.place(entry.place!)} entry={entry}>
      <p class="soft">{entry.paused ? text.paused : text.next}</p>
      <ProblemNote problem={leave.problem ?? reduce.problem} />
      <p class="actions">
        {entry.seats > 1 && (
          <Button busy={reduce.busy} onClick={reduce.run}>
            {text.fewer}
          </Button>
        )}
        <Button busy={leave.busy} onClick={isLeaving ? leave.run : () => setLeaving(true)}>
          {isLeaving ? text.leaveNow : text.leave}
        </Button>
      </p>
    </Turn>
  );
}

/** The reservation's page takes the payment, or releases the seats. */
export const Offer = ({ entry }: { entry: WaitingEntry }) => (
  <Turn title={text.offered} entry={entry}>
    <p>{text.heldUntil(dateAndTime(entry.expires_at_local!))}</p>
    <p class="actions">
      <a class="button primary" href={`/reservations/${entry.reservation_id}`}>
        {text.toOffer}
      </a>
    </p>
  </Turn>
);
