import type { places as en } from '../en/places.ts';

export const places: typeof en = {
  seat: name => `座位 ${name}`,
  freeSeating: '自由入座',
  wheelchairPlace: '轮椅位',
  places: count => `${count} 个座位`,
  wheelchairPlaces: count => `${count} 个轮椅位`,
  code: '电影票二维码',
};
