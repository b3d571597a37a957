import type { places as en } from '../en/places.ts';
import { plural } from '../language.ts';

export const places: typeof en = {
  seat: name => `Miejsce ${name}`,
  freeSeating: 'Miejsca nienumerowane',
  wheelchairPlace: 'Miejsce dla wózka',
  places: count => plural(count, { one: '# miejsce', few: '# miejsca', other: '# miejsc' }),
  wheelchairPlaces: count => `${plural(count, { one: '# miejsce', few: '# miejsca', other: '# miejsc' })} dla wózka`,
  code: 'Kod QR biletu',
};
