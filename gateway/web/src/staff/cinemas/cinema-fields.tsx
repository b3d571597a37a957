// The fields of a cinema, for a new one and in the settings.

import { useState } from 'preact/hooks';

import { call } from '../../api/client.ts';
import { allPages } from '../../api/pages.ts';
import type { Cinema } from '../../api/types.ts';
import { locale } from '../../text/language.ts';
import { setUp as text } from '../../text/set-up.ts';
import { Button } from '../../ui/button.tsx';
import { format } from '../../ui/time.ts';
import { type Options, SelectField, TextField } from '../frame/fields.tsx';
import { type FormState, invalid } from '../frame/form.tsx';
import { countryOptions } from '../frame/places.ts';
import { likelyZone, parsePoint, usualCurrency, zonesOf } from './place.ts';

export const valuesOf = (cinema?: Cinema) => ({
  name: cinema?.name ?? '',
  company_id: cinema?.company_id ?? '',
  country: cinema?.country ?? '',
  street: cinema?.postal_address?.street ?? '',
  postal_code: cinema?.postal_address?.postal_code ?? '',
  city: cinema?.postal_address?.city ?? '',
  state: cinema?.postal_address?.state ?? '',
  position: cinema ? `${cinema.latitude}, ${cinema.longitude}` : '',
  time_zone: cinema?.time_zone ?? '',
  currency: cinema?.currency ?? '',
  week_starts_on: String(cinema?.week_starts_on ?? 1),
});
export type Values = ReturnType<typeof valuesOf>;

const hasAddress = ({ street, postal_code, city, state }: Values) => !!(street + postal_code + city + state).trim();

/** The fields of a request. */
export function bodyOf(values: Values) {
  const { name, company_id, country, street, postal_code, city, state, time_zone, currency } = values;
  const point = parsePoint(values.position);
  if (!point) throw invalid('position', text.badPosition);
  const postal_address = { street, city, ...(postal_code.trim() && { postal_code }), ...(state.trim() && { state }) };
  return {
    name,
    ...point,
    time_zone,
    currency,
    week_starts_on: Number(values.week_starts_on),
    ...(company_id && { company_id }),
    ...(country && { country }),
    ...(hasAddress(values) && { postal_address }),
  };
}

export async function companyOptions(): Promise<Options> {
  const companies = await allPages(cursor => call('get', '/v1/companies', { query: { limit: 200, cursor } }));
  return companies.map(({ id, name }) => [id, name]);
}

const CHOOSE = ['', text.choose] as const;
const currencies = new Intl.DisplayNames(locale, { type: 'currency' });
// 1 January 2024 was a Monday.
const WEEKDAYS = [1, 2, 3, 4, 5, 6, 7].map(
  day => [String(day), format(new Date(Date.UTC(2024, 0, day)), { weekday: 'long' })] as const,
);

interface Props {
  form: FormState<Values>;
  /** The cinema as it is stored; none for a new one. */
  present?: Cinema;
  /** The field is shown only if there is a choice. */
  companies: Options;
}

export function CinemaFields({ form, present, companies }: Props) {
  const { values, field, set } = form;
  // A cinema that was created with one line may keep it.
  const needsAddress = !present || !!present.postal_address || hasAddress(values);
  const part = (name: 'street' | 'postal_code' | 'city' | 'state') => ({
    ...field(name),
    name: `postal_address.${name}`,
  });
  const chooseCountry = (country: string) => {
    set('country', country);
    if (present || !country) return;
    set('currency', usualCurrency(country) ?? '');
    set('time_zone', likelyZone(country, zonesOf(country), Intl.DateTimeFormat().resolvedOptions().timeZone));
  };
  // The country's zones come first. The browser may know the present zone by an older name.
  const zones = [
    ...(values.country ? zonesOf(values.country) : []),
    ...Intl.supportedValuesOf('timeZone'),
    values.time_zone,
  ];
  const codes = [...Intl.supportedValuesOf('currency'), values.currency];
  const distinct = (list: string[]) => [...new Set(list)].filter(Boolean);
  return (
    <>
      <div class="pair">
        <TextField label={text.name} {...field('name')} required maxLength={200} autofocus={!present} />
        <SelectField
          label={text.country}
          hint={text.countryHint}
          {...field('country')}
          onChange={chooseCountry}
          options={[CHOOSE, ...countryOptions()]}
          required={!present || !!present.country}
        />
      </div>
      <TextField
        label={text.street}
        hint={present && !present.postal_address && text.presentAddress(present.address)}
        {...part('street')}
        required={needsAddress}
        maxLength={200}
      />
      <div class="fields">
        <TextField label={text.postalCode} {...part('postal_code')} maxLength={20} />
        <TextField label={text.city} {...part('city')} required={needsAddress} maxLength={100} />
        <TextField label={text.state} hint={text.optional} {...part('state')} maxLength={100} />
      </div>
      <Position form={form} />
      <div class="pair">
        <SelectField
          label={text.timeZone}
          hint={present && values.time_zone !== present.time_zone && text.timeZoneHint}
          {...field('time_zone')}
          options={[CHOOSE, ...distinct(zones).map(zone => [zone, zone.replaceAll('_', ' ')] as const)]}
          required
        />
        <SelectField
          label={text.currency}
          hint={present && values.currency !== present.currency && text.currencyHint}
          {...field('currency')}
          options={[CHOOSE, ...distinct(codes).map(code => [code, `${code}, ${currencies.of(code)}`] as const)]}
          required
        />
        <SelectField label={text.weekStartsOn} hint={text.weekHint} {...field('week_starts_on')} options={WEEKDAYS} />
        {companies.length > 1 && (
          <SelectField
            label={text.company}
            hint={present && present.company_id !== form.values.company_id ? text.moveHint : text.companyHint}
            {...field('company_id')}
            options={[CHOOSE, ...companies]}
            required
          />
        )}
      </div>
    </>
  );
}

function Position({ form }: { form: FormState<Values> }) {
  const [hasFailed, setFailed] = useState(false);
  const locate = () =>
    navigator.geolocation.getCurrentPosition(
      ({ coords }) => {
        form.set('position', `${coords.latitude.toFixed(5)}, ${coords.longitude.toFixed(5)}`);
        setFailed(false);
      },
      () => setFailed(true),
    );
  return (
    <div class="position">
      <TextField
        label={text.position}
        hint={hasFailed ? <strong role="status">{text.notLocated}</strong> : text.positionHint}
        {...form.field('position')}
        required
        autocomplete="off"
      />
      <Button onClick={locate}>{text.locate}</Button>
    </div>
  );
}
