// The titles, synopses and age ratings of a film in other countries and languages.

import { useRef } from 'preact/hooks';

import { films as text } from '../../text/films.ts';
import { Button } from '../../ui/button.tsx';
import { NumberField, type Options, SelectField, TextArea, TextField } from '../frame/fields.tsx';
import { countryName, countryOptions, languageName, languageOptions } from '../frame/places.ts';
import { type LocalDraft, newLocal } from './draft.ts';

const MOST = 50;

/** A stored code stays selectable, also if the browser has no name for it. */
const choices = (none: string, options: Options, value: string): Options => [
  ['', none],
  ...(!value || options.some(([code]) => code === value) ? [] : [[value, value] as const]),
  ...options,
];

interface Props {
  value: LocalDraft[];
  onChange: (value: LocalDraft[]) => void;
  /** Proposed for a new entry. */
  country: string;
}

export function LocalFields({ value, onChange, country }: Props) {
  const part = useRef<HTMLDivElement>(null);
  // The button that was pressed may be gone, so the focus needs a new place.
  const change = (next: LocalDraft[], focus: string) => {
    onChange(next);
    requestAnimationFrame(() => part.current?.querySelector<HTMLElement>(focus)?.focus());
  };
  return (
    <div ref={part} class="locals">
      <h3>{text.localized}</h3>
      <p class="soft">{text.localizedHint}</p>
      {value.map((entry, at) => {
        const field = <K extends keyof LocalDraft>(name: K, path: string = name) => ({
          name: `localized[${at}].${path}`,
          value: entry[name],
          onChange: (typed: LocalDraft[K]) =>
            onChange(value.map(one => (one === entry ? { ...one, [name]: typed } : one))),
        });
        const place = [entry.country && countryName(entry.country), entry.language && languageName(entry.language)];
        const others = value.filter(one => one !== entry);
        return (
          <fieldset key={entry.key}>
            <legend>{place.filter(Boolean).join(', ') || text.newPlace}</legend>
            <div class="film-fields">
              <SelectField
                label={text.country}
                options={choices(text.anyCountry, countryOptions(), entry.country)}
                {...field('country')}
              />
              <SelectField
                label={text.language}
                options={choices(text.anyLanguage, languageOptions(), entry.language)}
                {...field('language')}
              />
              <TextField label={text.localTitle} maxLength={300} {...field('title')} />
              <TextField label={text.label} maxLength={200} {...field('label', 'age_rating.label')} />
              <NumberField label={text.minAge} min={0} max={21} {...field('min_age', 'age_rating.min_age')} />
              <NumberField
                label={text.accompaniedFrom}
                min={0}
                max={20}
                {...field('accompanied_from', 'age_rating.accompanied_from')}
              />
            </div>
            <TextArea label={text.localSynopsis} rows={2} maxLength={10_000} {...field('synopsis')} />
            <button type="button" class="button small" onClick={() => change(others, ':scope > .button')}>
              {text.removePlace}
            </button>
          </fieldset>
        );
      })}
      {value.length < MOST && (
        <Button onClick={() => change([...value, newLocal(value, country)], 'fieldset:last-of-type select')}>
          {text.addPlace}
        </Button>
      )}
    </div>
  );
}
