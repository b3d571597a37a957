import type { address as en } from '../en/address.ts';

export const address: typeof en = {
  goesTo: '电影票将发送至：',
  sentTo: '此订单的邮箱：',
  correct: '修改邮箱',
  meant: address => `您是指 ${address} 吗？`,
  save: '发送至此邮箱',
  startsAgain:
    '更换邮箱需重新下单。我们将释放座位并立即尝试重新保留；礼品卡和优惠券需重新输入。此前的票只能通过邮件中的链接打开。',
  holdAgain: '重新保留座位',
  askCinema: reference => `现在只有影院能修改邮箱，请提供订单号 ${reference}。订单仍然有效。`,
  contactTitle: '电影票发送到哪里？',
  emailHint: '用于接收电影票。',
  continue: '保留座位',
  haveAccount: '已有账户？',
};
