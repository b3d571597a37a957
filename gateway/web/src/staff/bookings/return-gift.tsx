import { call } from '../../api/client.ts';
import { giftCodes as text } from '../../text/gift-codes.ts';
import { Button } from '../../ui/button.tsx';
import { Dialog } from '../../ui/dialog.tsx';
import { useLoad, useSubmit } from '../../ui/hooks.ts';
import { toast } from '../../ui/toast.tsx';
import { Note } from '../frame/note.tsx';

/** Refunds the order of a gift card, by reversing the card's sale. */
export function ReturnGift({ id, onDone, onClose }: { id: string; onDone: () => void; onClose: () => void }) {
  const { data, problem } = useLoad(() => call('get', '/v1/reservations/{id}/gift-card', { path: { id } }));
  const card = data?.gift_code_id;
  const reverse = useSubmit(async () => {
    await call('post', '/v1/gift-codes/{id}/reverse', { path: { id: card! } });
    toast(text.refundsOnline);
    onDone();
  });
  return (
    <Dialog title={text.card} onClose={onClose}>
      <p>
        {text.blockWarning} {text.refundsOnline}
      </p>
      <Note problem={problem ?? reverse.problem} />
      <p class="actions">
        <Button primary disabled={!card} busy={reverse.busy} onClick={reverse.run}>
          {text.reverse}
        </Button>
      </p>
    </Dialog>
  );
}
