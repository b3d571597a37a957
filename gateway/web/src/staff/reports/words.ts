// Days and shares as the reports write them.

import { localeOf } from '../../ui/country.ts';
import { format, pageCurrency } from '../../ui/time.ts';
import type { Days } from './periods.ts';

export const dayText = (day: string): string =>
  format(new Date(`${day}T00:00Z`), { weekday: 'short', day: 'numeric', month: 'short', year: 'numeric' });

export const daysText = ({ from, to }: Days): string =>
  from === to ? dayText(from) : `${dayText(from)} – ${dayText(to)}`;

/** 1 is Monday, as 1 January 2024 was. */
export const weekdayName = (weekday: number): string =>
  format(new Date(Date.UTC(2024, 0, weekday)), { weekday: 'long' });

/** In the format of the cinema's country, as the amounts beside it are. */
export const figure = (value: number, options?: Intl.NumberFormatOptions): string =>
  value.toLocaleString(localeOf(pageCurrency), { numberingSystem: 'latn', ...options });

export const count = (value: number): string => figure(value);

export const percent = (share: number | undefined): string =>
  typeof share === 'number' ? figure(share, { style: 'percent', maximumFractionDigits: 1 }) : '–';
