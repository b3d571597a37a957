import type { soldOut as en } from '../en/sold-out.ts';

export const soldOut: typeof en = {
  none: '本场已售罄。',
  tooFew: free => `仅剩 ${free} 个座位。`,
  wait: '加入候补',
  lost: seat => `${seat} 刚被选走。`,
  take: seat => `改选 ${seat}`,
};
