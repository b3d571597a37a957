import { call } from '../../api/client.ts';
import { demand as text } from '../../text/demand.ts';
import { Button } from '../../ui/button.tsx';
import { useLoad, useSubmit } from '../../ui/hooks.ts';
import { ProblemNote } from '../../ui/problem.tsx';

/** A show's waiting list, once somebody has used it. */
export function DemandOfShow({ id }: { id: string }) {
  const { data, update } = useLoad(() => call('get', '/v1/shows/{id}/waiting-list', { path: { id } }), [id]);
  const { busy, problem, run } = useSubmit(async () => {
    const changed = await call('patch', '/v1/shows/{id}/waiting-list', {
      path: { id },
      body: { paused: !data!.paused },
    });
    update(() => changed);
  });
  if (!data) return null;
  const { paused, waiting, offered, bought, missed } = data;
  const hasOffers = offered.entries + bought.entries + missed.entries > 0;
  if (!paused && !waiting.entries && !hasOffers) return null;
  return (
    <>
      <p class="notice">
        <strong>{text.list}:</strong> {text.waiting(waiting.entries, waiting.seats)}{' '}
        {hasOffers && text.offers(offered.entries, bought.entries, missed.entries)} {paused && text.paused}
        <Button busy={busy} onClick={run}>
          {paused ? text.resume : text.pause}
        </Button>
      </p>
      <ProblemNote problem={problem} />
    </>
  );
}
