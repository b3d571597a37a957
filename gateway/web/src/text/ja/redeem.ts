import type { redeem as en } from '../en/redeem.ts';

export const redeem: typeof en = {
  code: 'コード',
  check: 'コードを確認',
  balance: amount => `残高は${amount}です。`,
  useCard: amount => `${amount}を使う`,
  useVoucher: 'チケット1枚に使う',
  discounts: {
    percent: value => `1枚${value}%割引`,
    amount_off: value => `1枚${value}割引`,
    fixed_price: value => `1枚${value}`,
  },
  problems: {
    'gift-code-unusable': 'コードが違うか、使用済み、または現在この映画館では使えません。',
    'gift-codes-unavailable': '現在ギフトカードとクーポンは使えません。再度試すか、別の方法でお支払いください。',
    'amount-too-small': '残額が少なすぎて決済できません。このギフトカードを使わずにお支払いください。',
    'too-many-codes': '試行回数の上限です。後ほど試すか、窓口でご利用ください。',
    'payment-declined': '残高は引かれていません。コードを再度確認してください。',
    'wrong-state': 'このコードでは、これ以上割引できません。',
  },
};
