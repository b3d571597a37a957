import type { places as en } from '../en/places.ts';

export const places: typeof en = {
  seat: name => `座席 ${name}`,
  freeSeating: '自由席',
  wheelchairPlace: '車椅子スペース',
  places: count => `${count}席`,
  wheelchairPlaces: count => `車椅子スペース${count}席`,
  code: 'チケットのQRコード',
};
