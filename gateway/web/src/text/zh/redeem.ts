import type { redeem as en } from '../en/redeem.ts';

export const redeem: typeof en = {
  code: '代码',
  check: '验证代码',
  balance: amount => `礼品卡余额为 ${amount}。`,
  useCard: amount => `使用 ${amount}`,
  useVoucher: '用于一张票',
  discounts: {
    percent: value => `一张票减 ${value}%`,
    amount_off: value => `一张票减 ${value}`,
    fixed_price: value => `${value} 购一张票`,
  },
  problems: {
    'gift-code-unusable': '代码有误、已用完或目前不适用于本影院。',
    'gift-codes-unavailable': '礼品卡和优惠券暂不可用，请重试或换种方式付款。',
    'amount-too-small': '剩余金额过小，无法扣款。付款时请勿使用此礼品卡。',
    'too-many-codes': '尝试过多，请稍后重试或到柜台使用。',
    'payment-declined': '礼品卡未扣款，请重新验证代码。',
    'wrong-state': '此代码无法为本单提供更多优惠。',
  },
};
