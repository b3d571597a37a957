import type { Show } from '../api/types.ts';

/** The hall of a show, and its format unless that is the usual one. */
export const hallAndFormat = ({ hall_name, format = '2d' }: Show): string =>
  format === '2d' ? hall_name : `${hall_name}, ${format.toUpperCase()}`;
