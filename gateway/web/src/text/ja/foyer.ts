import type { foyer as en } from '../en/foyer.ts';

export const foyer: typeof en = {
  open: 'ロビー用画面を開く',
  free: seats => `残り${seats}席`,
  soldOut: '完売',
  canceled: '上映中止',
  begun: '上映中',
  instead: time => `${time}から変更`,
  none: '以降の上映予定はありません。',
  offline: 'オフラインです。空席は窓口でお尋ねください。',
  unknown: '映画館が見つかりません。',
};
