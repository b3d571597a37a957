import type { soldOut as en } from '../en/sold-out.ts';

export const soldOut: typeof en = {
  none: 'この上映は完売しました。',
  tooFew: free => `残り${free}席です。`,
  wait: 'キャンセル待ちに登録',
  lost: seat => `${seat}が埋まりました。`,
  take: seat => `${seat}に変更`,
};
