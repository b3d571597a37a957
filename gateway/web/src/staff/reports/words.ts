// Days and shares as the reports write them.

import { locale } from '../../text/language.ts';
import { format } from '../../ui/time.ts';
import type { Days } from './periods.ts';

export const dayText = (day: string): string =>
  format(new Date(`${day}T00:00Z`), { weekday: 'short', day: 'numeric', month: 'short', year: 'numeric' });

export const daysText = ({ from, to }: Days): string =>
  from === to ? dayText(from) : `${dayText(from)} – ${dayText(to)}`;

/** 1 is Monday, as 1 January 2024 was. */
export const weekdayName = (weekday: number): string =>
  format(new Date(Date.UTC(2024, 0, weekday)), { weekday: 'long' });

export const count = (value: number): string => value.toLocaleString(locale);

export const percent = (share: number | undefined): string =>
  share?.toLocaleString(locale, { style: 'percent', maximumFractionDigits: 1 }) ?? '–';
