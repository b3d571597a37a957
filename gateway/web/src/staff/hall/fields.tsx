// The fields of a hall beside its plan.

import type { Hall } from '../../api/types.ts';
import { hallFacts } from '../../text/hall-facts.ts';
import { halls as text } from '../../text/halls.ts';
import { CheckField, ChecksField, NumberField, TextField } from '../frame/fields.tsx';
import type { FormState } from '../frame/form.tsx';

const USUAL_CLEANING_MIN = 20;
const MAX_SEATS = 5000;
const isKnown = (code: string) => Object.hasOwn(hallFacts, code);

export const valuesOf = (hall?: Hall) => ({
  name: hall?.name ?? '',
  cleaning_min: (hall?.cleaning_min ?? USUAL_CLEANING_MIN) as number | undefined,
  free_seating: hall?.free_seating ?? false,
  known: hall?.attributes.filter(isKnown) ?? [],
  own: hall?.attributes.filter(code => !isKnown(code)).join(', ') ?? '',
});
export type Values = ReturnType<typeof valuesOf>;

export const bodyOf = ({ name, cleaning_min = USUAL_CLEANING_MIN, free_seating, known, own }: Values) => ({
  name,
  cleaning_min,
  free_seating,
  attributes: [...known, ...own.split(',').flatMap(word => word.trim() || [])],
});

export function HallFields({ form, isNew }: { form: FormState<Values>; isNew: boolean }) {
  const { field } = form;
  return (
    <div class="hall-fields">
      <TextField label={text.name} {...field('name')} required maxLength={200} autofocus={isNew} />
      <NumberField
        label={text.cleaning}
        hint={!isNew && text.forNewShows}
        {...field('cleaning_min')}
        required
        min={0}
        max={240}
        unit={text.minutes}
      />
      <CheckField label={text.freeSeating} hint={text.freeSeatingHint} {...field('free_seating')} />
      <ChecksField label={text.attributes} {...field('known')} options={Object.entries(hallFacts)} />
      <TextField label={text.ownAttributes} placeholder={text.ownExample} {...field('own')} name="attributes" />
    </div>
  );
}

export type Counts = Record<'places' | 'wheelchairs', number | undefined>;

export const PlacesFields = ({ form }: { form: FormState<Counts> }) => (
  <div class="fields places">
    <NumberField
      label={text.places}
      hint={text.placesHint}
      {...form.field('places')}
      required
      min={1}
      max={Math.max(1, MAX_SEATS - (form.values.wheelchairs ?? 0))}
    />
    <NumberField label={text.wheelchairs} {...form.field('wheelchairs')} min={0} max={MAX_SEATS - 1} />
  </div>
);
