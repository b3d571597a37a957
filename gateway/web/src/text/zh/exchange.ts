import type { exchange as en } from '../en/exchange.ts';

export const exchange: typeof en = {
  title: '改签',
  which: '要改签的票',
  show: '场次',
  how: count => `请选择 ${count} 个新座位。`,
  amounts: (total, credit) => `新座位共 ${total}，原票抵扣 ${credit}。`,
  fee: fee => `影院收取手续费 ${fee}。`,
  due: due => `需支付 ${due}。付款前原票仍有效。`,
  refund: refund => `退款：${refund}。`,
  even: '无需付款。',
  food: '未领取的餐饮将折抵票款，不计入新订单。',
  confirm: '确认改签',
  keep: '保留原票',
};
