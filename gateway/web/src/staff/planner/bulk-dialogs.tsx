// The dialogs that change all selected shows.

import { useState } from 'preact/hooks';

import { planner as text } from '../../text/planner.ts';
import { Dialog } from '../../ui/dialog.tsx';
import { toast } from '../../ui/toast.tsx';
import { NumberField, SelectField, TextField } from '../frame/fields.tsx';
import { Form, type FormState, invalid, useForm } from '../frame/form.tsx';
import { addShows, type Desk, idsOf, modelOf } from './desk.ts';
import { moved, repeated, withFilm } from './edits.ts';
import type { PlannedFilm } from './facts.ts';
import { FilmChooser } from './films.tsx';
import { hasBookings, type Item, removed } from './plan.ts';
import { daysOf, type Repetition, Weekdays } from './weekdays.tsx';

interface Props {
  desk: Desk;
  items: Item[];
  onClose: () => void;
}

const titled = (action: string, items: Item[]) => `${action}: ${text.shows(items.length)}`;

export function MoveShows({ desk, items, onClose }: Props) {
  const form = useForm<{ minutes?: number; days?: number; hall: string }>({ hall: '' }, async ({ hall, ...by }) => {
    const plan = moved(desk, desk.store.plan, items, { ...by, halls: hall || 0 });
    if (!plan) throw invalid(by.days ? 'days' : 'minutes', text.isOver);
    desk.store.change(plan);
    onClose();
  });
  const halls = desk.halls.flatMap(({ id, name, retired }) => (retired ? [] : [[id, name] as const]));
  return (
    <Dialog title={titled(text.move, items)} onClose={onClose}>
      <Form form={form} submit={text.move}>
        <div class="fields">
          <NumberField
            {...form.field('minutes')}
            label={text.byMinutes}
            hint={text.earlierHint}
            min={-1440}
            max={1440}
          />
          <NumberField {...form.field('days')} label={text.byDays} min={-365} max={365} />
        </div>
        <SelectField {...form.field('hall')} label={text.toHall} options={[['', text.sameHall], ...halls]} />
      </Form>
    </Dialog>
  );
}

export function ReplaceFilm({ desk, items, onClose }: Props) {
  const [film, setFilm] = useState<PlannedFilm>();
  const booked = items.filter(hasBookings).length;
  const replace = (film: PlannedFilm, length: number | null) => {
    desk.store.change(withFilm(desk.store.plan, items, film, length));
    toast(text.replaced(items.length - booked, film.title));
    onClose();
  };
  const choose = (film: PlannedFilm) => {
    const length = film.length ? null : modelOf(desk, film)?.runtime_min;
    if (film.length || length) replace(film, length ?? null);
    else setFilm(film);
  };
  const form = useForm<{ runtime_min?: number }>({}, async ({ runtime_min }) => replace(film!, runtime_min!));
  return (
    <Dialog key={film?.id} title={titled(text.replace, items)} onClose={onClose}>
      {booked > 0 && <p class="notice">{text.keptFilm(booked)}</p>}
      {film ? (
        <Form form={form} submit={text.replace}>
          <p class="film">
            <strong>{film.title}</strong>
          </p>
          <NumberField
            {...form.field('runtime_min')}
            label={text.length}
            hint={text.lengthNeeded}
            required
            min={1}
            max={1440}
          />
        </Form>
      ) : (
        booked < items.length && <FilmChooser desk={desk} onChoose={choose} />
      )}
    </Dialog>
  );
}

export function RepeatShows({ desk, items, onClose }: Props) {
  const week = desk.days[0]!;
  const form = useForm<{ days: Repetition }>({ days: { weekdays: [] } }, async ({ days }) => {
    const shows = repeated(
      desk,
      desk.items,
      items.map(({ facts }) => facts),
      daysOf(days, week),
    );
    if (!shows.length) throw invalid('weekdays', text.noDays);
    desk.select([...idsOf(items), ...addShows(desk, shows)]);
    toast(text.added(shows.length));
    onClose();
  });
  return (
    <Dialog title={titled(text.repeat, items)} onClose={onClose}>
      <Form form={form} submit={text.addToPlan}>
        <Weekdays {...form.field('days')} label={text.onDays} week={week} />
      </Form>
    </Dialog>
  );
}

export const ReasonField = ({ form, hint }: { form: FormState<{ reason: string }>; hint: string }) => (
  <TextField {...form.field('reason')} label={text.reason} hint={hint} required pattern=".*\S.*" maxLength={200} />
);

export function CancelShows({ desk, items, onClose }: Props) {
  const published = items.filter(({ state }) => state !== 'new');
  const sold = published.reduce((sum, { show }) => sum + (show?.availability.sold ?? 0), 0);
  const form = useForm({ reason: sold ? '' : text.usualReason }, async ({ reason }) => {
    desk.store.change(removed(desk.store.plan, items, reason.trim()));
    desk.select([]);
    onClose();
  });
  return (
    <Dialog title={text.cancelShows(published.length)} onClose={onClose}>
      <Form form={form} submit={text.changePlan}>
        <ReasonField form={form} hint={text.cancelMeans(sold)} />
      </Form>
    </Dialog>
  );
}
