import { download } from '../../api/client.ts';
import { renew } from '../../api/session.ts';
import { ownData as text } from '../../text/own-data.ts';
import { Button } from '../../ui/button.tsx';
import { useSubmit } from '../../ui/hooks.ts';
import { ProblemNote } from '../../ui/problem.tsx';
import { saveFile } from '../reservation/save-file.ts';

export function OwnData() {
  const { busy, problem, run } = useSubmit(async () => {
    // The token names the guests with the account's address, and may be older than their orders.
    await renew();
    saveFile(await download('/v1/me/data'), 'my-data.json');
  });
  return (
    <section>
      <h2>{text.title}</h2>
      <p class="soft">{text.hint}</p>
      {problem?.code === 'region-unavailable' ? (
        <p class="notice bad" role="alert">
          {text.incomplete}
        </p>
      ) : (
        <ProblemNote problem={problem} />
      )}
      <p class="actions">
        <Button busy={busy} onClick={run}>
          {text.download}
        </Button>
      </p>
    </section>
  );
}
