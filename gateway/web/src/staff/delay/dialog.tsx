import { call } from '../../api/client.ts';
import { allPages } from '../../api/pages.ts';
import type { Show } from '../../api/types.ts';
import { delay as text } from '../../text/delay.ts';
import { Dialog } from '../../ui/dialog.tsx';
import { useLoad } from '../../ui/hooks.ts';
import { beginsAt } from '../../ui/sale.ts';
import { clockTime } from '../../ui/time.ts';
import { localTime } from '../frame/days.ts';
import { NumberField } from '../frame/fields.tsx';
import { Form, useForm } from '../frame/form.tsx';

const MINUTE_MS = 60_000;
const MOST_MINUTES = 180;
const EARLIEST_MINUTES = 360;

/** `delay` in regional/domain decides. */
export const canBeDelayed = ({ status, starts_at, ends_at }: Show, now: number): boolean =>
  status === 'scheduled' && Date.parse(starts_at) - now <= EARLIEST_MINUTES * MINUTE_MS && now < Date.parse(ends_at);

async function nextInHall({ id, cinema_id, hall_id, starts_at }: Show): Promise<Show | undefined> {
  const query = { from: starts_at, limit: 100 };
  const isNext = (other: Show) => other.id !== id && other.hall_id === hall_id && other.status === 'scheduled';
  const shows = await allPages(
    cursor => call('get', '/v1/cinemas/{id}/shows', { path: { id: cinema_id }, query: { ...query, cursor } }),
    isNext,
  );
  return shows.find(isNext);
}

interface Props {
  show: Show;
  onChanged: (show: Show) => void;
  onClose: () => void;
}

export function DelayDialog({ show, onChanged, onClose }: Props) {
  const { data: next } = useLoad(() => nextInHall(show));
  const form = useForm({ minutes: show.delay_min ?? undefined }, async ({ minutes = 0 }) => {
    onChanged(await call('put', '/v1/shows/{id}/delay', { path: { id: show.id }, body: { minutes } }));
    onClose();
  });
  const begins = beginsAt({ ...show, delay_min: Math.max(0, Math.min(form.values.minutes ?? 0, MOST_MINUTES)) });
  const ends = begins + Date.parse(show.ends_at) - beginsAt(show);
  const overlap = next ? Math.ceil((ends - beginsAt(next)) / MINUTE_MS) + show.cleaning_min : 0;
  const time = (at: number) => clockTime(localTime(show.time_zone, new Date(at).toISOString()));
  return (
    <Dialog title={text.title(show.title)} onClose={onClose}>
      <Form form={form}>
        <NumberField
          {...form.field('minutes')}
          label={text.minutes(clockTime(show.starts_at_local))}
          hint={text.hint}
          required
          min={0}
          max={MOST_MINUTES}
        />
        <div role="status">
          <p>{text.result(time(begins), time(ends))}</p>
          {next && overlap > 0 && <p class="notice">{text.overlap(next.title, time(beginsAt(next)), overlap)}</p>}
        </div>
      </Form>
    </Dialog>
  );
}
