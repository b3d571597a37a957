import type { ticket as en } from '../en/ticket.ts';

export const ticket: typeof en = {
  hall: '影厅',
  row: '排',
  seats: '座位',
  cinema: '影院',
  food: '餐饮',
  groupCode: '全员入场二维码',
  showCode: '请在入场时出示',
  separately: '分开入场？一票一码',
  pdf: 'PDF（含收据）',
  apple: '添加到 Apple 钱包',
  google: '添加到 Google 钱包',
};
