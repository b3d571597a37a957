import type { reasons as en } from '../en/reasons.ts';

export const reasons: typeof en = {
  paid: '此订单已付款。',
  'not-paid': '此订单未付款。',
  canceled: '此订单已取消。',
  refunded: '此订单已退款。',
  'ticket-used': '此订单有票已使用。',
  'no-valid-ticket': '此票已失效。',
  disputed: '付款存在银行争议，无法更改订单。',
  'changed-too-often': '换座次数过多，请联系影院。',
  'not-exchangeable': '此票不可改签。',
  'other-price': '如需其他价位的座位，请改签。',
  'show-begins-soon': '即将开场，换座请联系影院。',
  'too-many-gift-cards': '今日礼品卡订单过多，请明天重试或到柜台咨询。',
  'show-canceled': '本场已取消。',
  'till-is-selling': '柜台正在出售这些座位，请稍后重试。',
};
