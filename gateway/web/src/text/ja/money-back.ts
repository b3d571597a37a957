import type { moneyBack as en } from '../en/money-back.ts';

export const moneyBack: typeof en = {
  title: '返金について：',
  nothingPaid: 'お支払いはありません。',
  sameWay: amount => `${amount}をお支払い元に返金します。最大10営業日かかります。`,
  toGiftCard: amount => `${amount}をギフトカードに返金します。`,
  atCounter: amount => `${amount}を窓口で返金しました。`,
  owed: amount => `${amount}を返金します。窓口でこのページをご提示ください。`,
  undecided: amount => `${amount}の決済を確認中です。請求された場合は返金します。`,
  kept: amount => `${amount}は返金されません。`,
};
