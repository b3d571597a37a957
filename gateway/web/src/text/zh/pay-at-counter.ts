import type { payAtCounter as en } from '../en/pay-at-counter.ts';

export const payAtCounter: typeof en = {
  choose: '预订并到柜台付款',
  means: minutes => `座位保留至开场${minutes ? `前 ${minutes} 分钟` : ''}。`,
  confirm: '请保持本页打开，并通过邮件中的链接确认邮箱，随后将为您预订座位。',
  reference: code => `订单号 ${code}`,
  payBy: time => `请在 ${time} 前到柜台付款。`,
  how: '请提供订单号或姓名。逾期座位将重新出售。',
  orHere: '也可在此付款，免去排队。',
  only: '本影院在柜台收款。',
  buyThere: code => `无法延长保留时间。请在到期前凭订单号 ${code} 到柜台付款，或在柜台购票。`,
  problems: {
    'counter-quota-reached': '本场柜台付款名额已满，仍可直接购买。',
    'counter-not-offered': '这些座位已无法先订后付，仍可直接购买。',
    'too-many-unpaid': '您或同一网络的用户在本影院的预订和候补过多。您仍可立即购买。',
    'seat-limit': '先订后付最多 10 个座位。如需更多，请立即付款或致电影院。',
  },
};
