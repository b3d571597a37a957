// One delivery: its row in the log, and what was sent.

import { call } from '../../api/client.ts';
import { webhooks } from '../../text/webhooks.ts';
import { Dialog } from '../../ui/dialog.tsx';
import { useSubmit } from '../../ui/hooks.ts';
import { instant } from '../../ui/time.ts';
import { toast } from '../../ui/toast.tsx';
import { Note } from '../frame/note.tsx';
import { RowButton } from '../team/parts.tsx';
import { causeOf, type Delivery, type Endpoint, typeName } from './words.ts';

const text = webhooks.log;
const BADGES = { delivered: 'badge good', pending: 'badge', failed: 'badge warn' };

interface RowProps {
  endpoint: Endpoint;
  delivery: Delivery;
  onOpen: () => void;
  onSent: () => Promise<void>;
}

export function Row({ endpoint: { id, enabled }, delivery, onOpen, onSent }: RowProps) {
  const { event_id, type, status, attempts, last_attempt_at, next_attempt_at } = delivery;
  const happened = instant(String(delivery.event.timestamp));
  const resend = useSubmit(async () => {
    await call('post', '/v1/webhook-endpoints/{id}/deliveries/{event_id}/resend', { path: { id, event_id } });
    toast(text.onItsWay);
    await onSent();
  });
  return (
    <tr>
      <td>
        <button type="button" class="link" onClick={onOpen}>
          {typeName(type)}
        </button>
        <small>{happened}</small>
      </td>
      <td class="long">
        <span class={BADGES[status]}>{text.states[status]}</span>
        <small>{causeOf(delivery)}</small>
        {enabled && next_attempt_at && <small>{text.next(instant(next_attempt_at))}</small>}
        <Note problem={resend.problem} />
      </td>
      <td>
        {last_attempt_at && <small class="own-head">{text.lastAttempt}</small>}
        {last_attempt_at && instant(last_attempt_at)}
        {attempts > 1 && <small>{text.attempts(attempts)}</small>}
      </td>
      <td class="row-actions">
        {enabled && (
          <RowButton of={`${typeName(type)}, ${happened}`} busy={resend.busy} onClick={resend.run}>
            {text.resend}
          </RowButton>
        )}
      </td>
    </tr>
  );
}

export function Content({ delivery, onClose }: { delivery: Delivery; onClose: () => void }) {
  const { type, event, response_status, duration_ms } = delivery;
  return (
    <Dialog title={typeName(type)} onClose={onClose}>
      {response_status && <p>{text.response(response_status, duration_ms ?? 0)}</p>}
      <pre class="wide-dialog" tabIndex={0}>
        {JSON.stringify(event, null, 2)}
      </pre>
    </Dialog>
  );
}
