// Free seating.

import { plural } from '../language.ts';

export const places = {
  seat: (name: string) => `Seat ${name}`,
  freeSeating: 'Free seating',
  wheelchairPlace: 'Wheelchair place',
  places: (count: number) => plural(count, { one: '# place', other: '# places' }),
  wheelchairPlaces: (count: number) => plural(count, { one: '# wheelchair place', other: '# wheelchair places' }),
  code: 'QR code of the ticket',
};
