// The cinema's own data and the defaults of its shows. Both are parts of one version of the cinema.

import type { Cinema } from '../../api/types.ts';
import { setUp as text } from '../../text/set-up.ts';
import { staff } from '../../text/staff.ts';
import { useLoad } from '../../ui/hooks.ts';
import { toast } from '../../ui/toast.tsx';
import { bodyOf, CinemaFields, companyOptions, valuesOf } from '../cinemas/cinema-fields.tsx';
import { CheckField, NumberField, SelectField } from '../frame/fields.tsx';
import { Form, useForm } from '../frame/form.tsx';
import { languageName, languageOptions } from '../frame/places.ts';
import { useUnsaved } from '../frame/use-unsaved.ts';
import { isOwner } from '../frame/workplace.ts';

export type Patch = Partial<ReturnType<typeof bodyOf>> & Pick<Cinema, 'show_defaults'>;

interface Props {
  cinema: Cinema;
  save: (patch: Patch) => Promise<void>;
  onReload: () => Promise<void>;
}

export function CinemaForm({ cinema, save, onReload }: Props) {
  const { data: companies = [] } = useLoad(async () => (isOwner() ? companyOptions() : []));
  const form = useForm(valuesOf(cinema), async values => {
    // Only what was changed, so that a correction of the name works during an upgrade too.
    const before: Record<string, unknown> = bodyOf(valuesOf(cinema));
    const isChanged = ([name, value]: [string, unknown]) => JSON.stringify(value) !== JSON.stringify(before[name]);
    await save(Object.fromEntries(Object.entries(bodyOf(values)).filter(isChanged)));
    toast(text.savedCinema);
  });
  useUnsaved(form.isChanged);
  return (
    <section class="panel">
      <h2>{text.cinema}</h2>
      <Form form={form} submit={text.saveCinema} onReload={onReload}>
        <CinemaFields form={form} present={cinema} companies={companies} />
      </Form>
    </section>
  );
}

/** With the present tag, which may name a country too. */
function languagesWith(tag: string): [string, string][] {
  const isListed = !tag || languageOptions().some(([known]) => known === tag);
  return [
    ['', text.notStated],
    ...(isListed ? [] : [[tag, languageName(tag)] as [string, string]]),
    ...languageOptions(),
  ];
}

export function DefaultsForm({ cinema, save, onReload }: Props) {
  const stored = cinema.show_defaults ?? {};
  const initial = {
    advertising_min: stored.advertising_min ?? undefined,
    online_sale_ends_min: stored.online_sale_ends_min ?? undefined,
    counter_sale_ends_min: stored.counter_sale_ends_min ?? undefined,
    max_seats_per_customer: stored.max_seats_per_customer ?? undefined,
    audio_language: stored.audio_language ?? '',
    subtitle_language: stored.subtitle_language ?? '',
    single_gap_rule: stored.single_gap_rule ?? false,
    re_entry: stored.re_entry ?? false,
  };
  const form = useForm(initial, async values => {
    const stated = Object.entries(values).filter(([, value]) => value === 0 || value);
    await save({ show_defaults: Object.fromEntries(stated) });
    toast(staff.form.saved);
  });
  useUnsaved(form.isChanged);
  const field = <K extends keyof typeof initial>(name: K) => ({ ...form.field(name), name: `show_defaults.${name}` });
  const saleEnd = { min: -10_080, max: 1440, unit: text.minutes };
  return (
    <section class="panel" id="defaults">
      <h2>{text.defaults}</h2>
      <p class="soft">{text.defaultsLead}</p>
      <Form form={form} submit={text.saveDefaults} onReload={onReload}>
        <div class="pair">
          <NumberField label={text.advertising} {...field('advertising_min')} min={0} max={120} unit={text.minutes} />
          <NumberField
            label={text.seatLimit}
            hint={text.seatLimitHint}
            {...field('max_seats_per_customer')}
            min={1}
            max={1000}
          />
          <NumberField
            label={text.onlineEnds}
            hint={text.onlineEndsHint}
            {...field('online_sale_ends_min')}
            {...saleEnd}
          />
          <NumberField
            label={text.counterEnds}
            hint={text.counterEndsHint}
            {...field('counter_sale_ends_min')}
            {...saleEnd}
          />
          <SelectField
            label={text.audio}
            {...field('audio_language')}
            options={languagesWith(initial.audio_language)}
          />
          <SelectField
            label={text.subtitles}
            {...field('subtitle_language')}
            options={languagesWith(initial.subtitle_language)}
          />
        </div>
        <CheckField label={text.gapRule} {...field('single_gap_rule')} />
        <CheckField label={text.reEntry} {...field('re_entry')} />
      </Form>
    </section>
  );
}
