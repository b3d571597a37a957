import type { moneyBack as en } from '../en/money-back.ts';

export const moneyBack: typeof en = {
  title: '退款情况：',
  nothingPaid: '您未支付任何款项。',
  sameWay: amount => `${amount} 将原路退回，最多需 10 个工作日到账。`,
  toGiftCard: amount => `${amount} 将退回礼品卡。`,
  atCounter: amount => `柜台已退还 ${amount}。`,
  owed: amount => `影院应退您 ${amount}，请到柜台出示本页。`,
  undecided: amount => `银行尚未确认 ${amount}，如扣款将退回。`,
  kept: amount => `影院扣除 ${amount}。`,
};
