// Cancels a show that has begun, as when the projector fails. The audience is waiting, so this bypasses the plan.

import { call } from '../../api/client.ts';
import type { Show } from '../../api/types.ts';
import { planner as text } from '../../text/planner.ts';
import { Dialog } from '../../ui/dialog.tsx';
import { dateAndTime } from '../../ui/time.ts';
import { Form, useForm } from '../frame/form.tsx';
import { Occupancy } from '../frame/occupancy.tsx';
import { ReasonField } from './bulk-dialogs.tsx';

interface Props {
  show: Show;
  onCanceled: (show: Show) => void;
  onClose: () => void;
}

export function CancelBegun({ show, onCanceled, onClose }: Props) {
  const form = useForm({ reason: '' }, async ({ reason }) =>
    onCanceled(await call('post', '/v1/shows/{id}/cancel', { path: { id: show.id }, body: { reason: reason.trim() } })),
  );
  return (
    <Dialog title={text.cancel} onClose={onClose}>
      <div class="as-published">
        <p>
          <strong>{show.title}</strong>, {dateAndTime(show.starts_at_local)}, {show.hall_name}
        </p>
        <Occupancy seats={show.availability} />
      </div>
      <Form form={form} submit={text.cancelNow}>
        <ReasonField form={form} hint={text.cancelNowMeans} />
      </Form>
    </Dialog>
  );
}
