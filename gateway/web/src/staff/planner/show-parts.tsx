// The parts of a show's form that are seldom needed.

import type { ComponentChildren } from 'preact';

import { planner as text } from '../../text/planner.ts';
import { languageName, showFacts } from '../../ui/show-facts.tsx';
import { CheckField, NumberField, SelectField, TextField } from '../frame/fields.tsx';
import { languageOptions } from '../frame/places.ts';
import { AttributesField } from '../prices/attributes-field.tsx';
import { attributesOf } from '../prices/matching.ts';
import { type Desk, rulesOf } from './desk.ts';
import type { Facts } from './facts.ts';

export interface PartProps {
  desk: Desk;
  facts: Facts;
  set: (part: Partial<Facts>) => void;
}

interface Props {
  title: string;
  /** The values in short, so that a closed part shows them. */
  summary?: string;
  open?: boolean;
  children: ComponentChildren;
}

export const Part = ({ title, summary, open, children }: Props) => (
  <details class="part" open={open}>
    <summary>
      {title} <span class="soft">{summary}</span>
    </summary>
    {children}
  </details>
);

export function Times({ facts, set }: PartProps) {
  const minutes = (name: 'advertising_min' | 'interval_min' | 'cleaning_min', label: string, max: number) => (
    <NumberField
      label={label}
      name={name}
      unit={text.minutes}
      min={0}
      max={max}
      placeholder="0"
      value={facts[name] || undefined}
      onChange={value => set({ [name]: value ?? 0 })}
    />
  );
  const { advertising_min, interval_min, cleaning_min } = facts;
  return (
    <Part title={text.times} summary={`${advertising_min}, ${interval_min}, ${cleaning_min} ${text.minutes}`}>
      <div class="fields">
        {minutes('advertising_min', text.advertising, 120)}
        {minutes('interval_min', text.interval, 120)}
        {minutes('cleaning_min', text.cleaning, 240)}
      </div>
    </Part>
  );
}

export function Version({ desk, facts, set, children }: PartProps & { children: ComponentChildren }) {
  const language = (name: 'audio_language' | 'subtitle_language', label: string, none: string) => {
    const tag = facts[name];
    // A tag such as `pt-BR` may come from the API or an import.
    const other = tag && !languageOptions().some(([known]) => known === tag) ? [[tag, languageName(tag)] as const] : [];
    return (
      <SelectField<string>
        label={label}
        name={name}
        options={[['', none], ...other, ...languageOptions()]}
        value={tag ?? ''}
        onChange={value => set({ [name]: value || null })}
      />
    );
  };
  const inUse = [...attributesOf(rulesOf(desk)), ...desk.items.flatMap(item => item.facts.attributes)];
  return (
    <Part title={text.version} summary={showFacts(facts as Parameters<typeof showFacts>[0]).join(', ')}>
      <div class="fields">
        {language('audio_language', text.audio, text.notStated)}
        {language('subtitle_language', text.subtitles, text.none)}
        {children}
      </div>
      <AttributesField
        legend={text.attributes}
        own={inUse}
        value={facts.attributes}
        onChange={attributes => set({ attributes })}
      />
      <TextField
        label={text.note}
        name="note"
        maxLength={300}
        value={facts.note ?? ''}
        onChange={note => set({ note: note || null })}
      />
    </Part>
  );
}

interface RulesProps extends PartProps {
  isNew: boolean;
  /** The local time from which the show is on sale; may be empty. */
  sale: string;
  onSale: (sale: string) => void;
}

export function SaleRules({ desk, facts, set, isNew, sale, onSale }: RulesProps) {
  const usualLimit = isNew && desk.cinema.show_defaults?.max_seats_per_customer;
  const check = (name: 'free_seating' | 'single_gap_rule' | 're_entry', label: string, disabled = false) => (
    <CheckField
      label={label}
      name={name}
      disabled={disabled}
      value={facts[name]}
      onChange={value => set({ [name]: value })}
    />
  );
  return (
    <Part title={text.rules} summary={facts.free_seating ? text.freeSeating : ''}>
      <div class="fields">
        <TextField
          label={text.onSaleFrom}
          name="on_sale_at"
          type="datetime-local"
          hint={text.onSaleHint}
          value={sale}
          onChange={onSale}
        />
        <NumberField
          label={text.limit}
          name="max_seats_per_customer"
          hint={usualLimit ? text.limitOfCinema(usualLimit) : text.limitHint}
          min={1}
          max={1000}
          value={facts.max_seats_per_customer ?? undefined}
          onChange={limit => set({ max_seats_per_customer: limit ?? null })}
        />
      </div>
      <fieldset class="field sale-ends">
        <legend>{text.saleEnds}</legend>
        <p class="hint">{text.saleEndsHint}</p>
        <div class="fields">
          {(['online', 'counter', 'partner'] as const).map(channel => (
            <NumberField
              key={channel}
              label={text.channels[channel]}
              name={`sale_ends_min.${channel}`}
              min={-10080}
              max={1440}
              value={facts.sale_ends_min[channel] ?? undefined}
              onChange={minutes => set({ sale_ends_min: { ...facts.sale_ends_min, [channel]: minutes } })}
            />
          ))}
        </div>
      </fieldset>
      <NumberField
        label={text.counterQuota}
        name="counter_quota"
        hint={text.counterQuotaHint}
        min={0}
        max={5000}
        value={facts.counter_quota ?? undefined}
        onChange={seats => set({ counter_quota: seats ?? null })}
      />
      {check('free_seating', text.freeSeating)}
      {!facts.free_seating && check('single_gap_rule', text.gaps, !isNew)}
      {check('re_entry', text.reEntry, !isNew)}
    </Part>
  );
}
