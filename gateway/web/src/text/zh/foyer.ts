import type { foyer as en } from '../en/foyer.ts';

export const foyer: typeof en = {
  open: '打开大堂屏幕',
  free: seats => `余 ${seats} 座`,
  soldOut: '售罄',
  canceled: '已取消',
  begun: '已开场',
  instead: time => `原定 ${time}`,
  none: '暂无更多场次。',
  offline: '网络已断开，请到柜台咨询座位。',
  unknown: '此影院不存在。',
};
