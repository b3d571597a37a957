// The form for a new or an existing show. It changes the plan; nothing is published here.

import type { ComponentChildren } from 'preact';
import { useLayoutEffect, useRef, useState } from 'preact/hooks';

import { Problem } from '../../api/problem.ts';
import type { FieldError } from '../../api/types.ts';
import { planner as text } from '../../text/planner.ts';
import { useSubmit } from '../../ui/hooks.ts';
import { runtime } from '../../ui/runtime.ts';
import { fromField, toField } from '../frame/days.ts';
import { NumberField, SelectField, TextField } from '../frame/fields.tsx';
import { Form, invalid } from '../frame/form.tsx';
import { addShows, type Desk, modelOf, NO_FILM } from './desk.ts';
import { repeated } from './edits.ts';
import { type Facts, freeAt, inHall, lengthOf, newFacts, type PlannedFilm } from './facts.ts';
import { FilmChooser } from './films.tsx';
import { dayName, showName, timeName } from './names.ts';
import { changed, hasBookings, type Item } from './plan.ts';
import { SaleRules, Times, Version } from './show-parts.tsx';
import { PricesPart, usePrices } from './show-prices.tsx';
import { MINUTE_MS, slotOf, weekOf } from './week.ts';
import { daysOf, type Repetition, Weekdays } from './weekdays.tsx';

interface Props {
  desk: Desk;
  initial: Facts;
  /** Absent for a show that is not in the plan yet. */
  item?: Item;
  /** What the API has found wrong. */
  errors?: FieldError[] | undefined;
  actions?: ComponentChildren;
  onDone: () => void;
}

/** A field passes through years such as 0002 while it is typed. */
const isComplete = (local: string) => /^2\d{3}-\d\d-\d\dT\d\d:\d\d/.test(local);

export function ShowForm({ desk, initial, item, errors, actions, onDone }: Props) {
  const { zone, halls } = desk;
  const before = {
    start: toField(zone, initial.starts_at),
    sale: initial.on_sale_at ? toField(zone, initial.on_sale_at) : '',
  };
  const [typed, setTyped] = useState(initial);
  const [date, setDate] = useState(before.start.slice(0, 10));
  const [time, setTime] = useState(before.start.slice(11));
  const [sale, setSale] = useState(before.sale);
  const [repetition, setRepetition] = useState<Repetition>({ weekdays: [] });
  const set = (part: Partial<Facts>) => setTyped(before => ({ ...before, ...part }));

  // A time that is left as it is keeps its seconds, and its place in an hour that occurs twice.
  const start = `${date}T${time}`;
  const facts: Facts = {
    ...typed,
    ...(start !== before.start && isComplete(start) && { starts_at: fromField(zone, start) }),
    ...(sale !== before.sale && { on_sale_at: isComplete(sale) ? fromField(zone, sale) : null }),
  };
  const week = weekOf(slotOf(zone, facts.starts_at).day, desk.cinema.week_starts_on ?? 1);
  const withCopies = (one: Facts) => [one, ...repeated(desk, desk.items, [one], daysOf(repetition, week))];
  const planned = withCopies(facts);
  const days = planned.map(({ starts_at }) => slotOf(zone, starts_at).day).sort();
  const prices = usePrices(desk, planned, item?.show);

  const form = useSubmit(async () => {
    if (!facts.film.id) throw invalid('movie_id', text.chooseFilm);
    if (!isComplete(start) || Date.parse(facts.starts_at) <= desk.now) throw invalid('starts_at', text.inPast);
    if (facts.on_sale_at && facts.on_sale_at >= facts.starts_at) throw invalid('on_sale_at', text.saleAfterStart);
    const complete = { ...facts, note: facts.note?.trim() || null, ...(await prices.chosen()) };
    if (item) desk.store.change(changed(desk.store.plan, [item], () => complete));
    else desk.select(addShows(desk, withCopies(complete)));
    desk.say(showName(zone, halls, complete));
    onDone();
  });
  const [refusal] = useState(() =>
    errors?.length ? new Problem(422, { code: 'invalid-request', errors }) : undefined,
  );

  // The field for the film and its button replace each other, which would lose the focus.
  const top = useRef<HTMLDivElement>(null);
  const moveFocus = useRef(false);
  useLayoutEffect(() => {
    if (moveFocus.current) top.current!.querySelector<HTMLElement>('input, select')?.focus();
    moveFocus.current = false;
  });
  const choose = (film: PlannedFilm) => {
    const hall = halls.find(({ id }) => id === facts.hall_id);
    const model = modelOf(desk, film);
    const usual = hall && newFacts(desk.cinema, hall, film, facts.starts_at, model);
    const { interval_min, audio_language, subtitle_language } = !item && usual && model ? usual : facts;
    moveFocus.current = true;
    set({ film, runtime_min: model?.runtime_min ?? null, interval_min, audio_language, subtitle_language });
  };

  const { film } = facts;
  const length = (label: string, hint: string, required: boolean) => (
    <NumberField
      label={label}
      name="runtime_min"
      hint={hint}
      required={required}
      min={1}
      max={1440}
      value={facts.runtime_min ?? undefined}
      onChange={minutes => set({ runtime_min: minutes ?? null })}
    />
  );
  // Of a published show with its own length, the film's is not known here.
  const needsLength = !!film.id && !film.length && !(item?.show?.has_own_runtime && film.id === item.show.movie_id);
  const ends = slotOf(zone, Date.parse(facts.starts_at) + lengthOf(facts) * MINUTE_MS);
  const sold = item?.show?.availability.sold ?? 0;
  const parts = { desk, facts, set };
  return (
    <Form
      form={{ ...form, problem: form.problem ?? refusal }}
      submit={item ? text.changePlan : text.addToPlan}
      actions={actions}
    >
      <div ref={top}>
        {film.id ? (
          <p class="film">
            <strong>{film.title}</strong> {film.length && <span class="soft">{runtime(film.length)}</span>}
            {!(item && hasBookings(item)) && (
              <button type="button" class="link" onClick={() => choose(NO_FILM)}>
                {text.otherFilm}
              </button>
            )}
          </p>
        ) : (
          <FilmChooser desk={desk} onChoose={choose} />
        )}
        {needsLength && length(text.length, text.lengthNeeded, true)}
        <div class="fields">
          <SelectField
            label={text.hall}
            name="hall_id"
            options={halls.flatMap(({ id, name, retired }) =>
              retired && id !== initial.hall_id ? [] : [[id, name] as const],
            )}
            value={facts.hall_id}
            onChange={id =>
              setTyped(
                inHall(
                  typed,
                  halls.find(hall => hall.id === id)!,
                  halls,
                ),
              )
            }
          />
          <TextField label={text.date} name="date" type="date" required value={date} onChange={setDate} />
          <TextField label={text.time} name="starts_at" type="time" required value={time} onChange={setTime} />
        </div>
      </div>
      <p class="hint outlook">
        {(facts.runtime_min ?? film.length) && text.ends(timeName(ends), timeName(slotOf(zone, freeAt(facts))))}{' '}
        {sold > 0 && text.holdersAreNotified(sold)}
      </p>
      {!item && <Weekdays label={text.alsoOn} week={week} value={repetition} onChange={setRepetition} />}
      {days.length > 1 && (
        <p class="hint outlook">
          {text.shows(days.length)}: {dayName(days[0]!)} – {dayName(days.at(-1)!)}
        </p>
      )}
      <SelectField
        label={text.visibility}
        name="visibility"
        options={Object.entries(text.visibilities).filter(
          ([value]) => value !== 'draft' || !(item && hasBookings(item)),
        )}
        value={facts.visibility}
        onChange={visibility => set({ visibility })}
      />
      <Times {...parts} />
      <Version {...parts}>{!needsLength && length(text.ownLength, text.ownLengthHint, false)}</Version>
      <PricesPart desk={desk} show={item?.show} state={prices} />
      <SaleRules {...parts} isNew={!item || item.state === 'new'} sale={sale} onSale={setSale} />
    </Form>
  );
}
