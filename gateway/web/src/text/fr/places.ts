import type { places as en } from '../en/places.ts';
import { plural } from '../language.ts';

export const places: typeof en = {
  seat: name => `Place ${name}`,
  freeSeating: 'Placement libre',
  wheelchairPlace: 'Place pour fauteuil roulant',
  places: count => plural(count, { one: '# place', other: '# places' }),
  wheelchairPlaces: count => `${plural(count, { one: '# place', other: '# places' })} pour fauteuil roulant`,
  code: 'Code QR du billet',
};
