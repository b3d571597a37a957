// Which shows a filter lets through. Pure functions.

import type { Film, Show } from '../../api/types.ts';

export const FILTERS = ['time', 'version', 'access', 'genre'] as const;
export type Filter = (typeof FILTERS)[number];
export type Filters = Partial<Record<Filter, string>>;
export type Films = ReadonlyMap<string, Film>;

const ACCESS = ['audio_description', 'captions', 'sign_language', 'relaxed', 'parent_baby'];
const TIMES = ['morning', 'afternoon', 'evening', 'late'] as const;

function timeOfDay({ starts_at_local, business_date }: Show): (typeof TIMES)[number] {
  const hour = Number(starts_at_local.slice(11, 13));
  if (hour >= 21 || !starts_at_local.startsWith(business_date)) return 'late';
  return hour < 12 ? 'morning' : hour < 17 ? 'afternoon' : 'evening';
}

/** What filters know about shows besides their own facts. */
export interface Known {
  films?: Films;
  /** The attributes of halls, by id. */
  halls?: ReadonlyMap<string, string[]>;
}

export const HALL_ACCESS = ['step_free', 'hearing_loop'];

const VALUES: Record<Filter, (show: Show, known: Known) => (string | null | undefined)[]> = {
  time: show => [timeOfDay(show)],
  version: ({ format, attributes, audio_language, subtitle_language }) => [
    format,
    ...attributes.filter(code => !ACCESS.includes(code)),
    audio_language && `audio.${audio_language}`,
    subtitle_language && `subtitles.${subtitle_language}`,
  ],
  access: ({ attributes, hall_id, prices }, { halls }) => [
    ...attributes.filter(code => ACCESS.includes(code)),
    ...HALL_ACCESS.filter(code => halls?.get(hall_id)?.includes(code)),
    prices.find(price => price.seat_type === 'accessible')?.seat_type,
  ],
  genre: (show, { films }) => [films?.get(show.movie_id)?.genre],
};

export const matches = (show: Show, chosen: Filters, known: Known): boolean =>
  FILTERS.every(filter => !chosen[filter] || VALUES[filter](show, known).includes(chosen[filter]));

/** The values of a filter that some show has. */
export function optionsOf(filter: Filter, shows: Show[], known: Known): string[] {
  const values = new Set(shows.flatMap(show => VALUES[filter](show, known)));
  if (filter === 'time') return TIMES.filter(time => values.has(time));
  return [...values].filter((value): value is string => !!value).sort();
}

const fold = (text: string) => text.normalize('NFKD').replace(/\p{M}/gu, '').toLowerCase().trim();

/** Ignores case and accents. */
export const contains = (text: string, part: string): boolean => fold(text).includes(fold(part));
