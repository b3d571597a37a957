import type { places as english } from '../en/places.ts';
import { plural } from '../language.ts';

export const places: typeof english = {
  seat: name => `Platz ${name}`,
  freeSeating: 'Freie Platzwahl',
  wheelchairPlace: 'Rollstuhlplatz',
  places: count => plural(count, { one: '# Platz', other: '# Plätze' }),
  wheelchairPlaces: count => plural(count, { one: '# Rollstuhlplatz', other: '# Rollstuhlplätze' }),
  code: 'QR-Code des Tickets',
};
