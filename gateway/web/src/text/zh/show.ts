import { instant } from '../../ui/time.ts';
import type { show as en } from '../en/show.ts';

const list = (items: string[]) => new Intl.ListFormat('zh').format(items);

export const show: typeof en = {
  map: '座位',
  screen: '银幕',
  seat: (row, number, type, state, price) => [`${row}排${number}座`, type, state, price].filter(Boolean).join('，'),
  states: { free: '可选', chosen: '已选', taken: '不可选', held: '已保留', sold: '已售', blocked: '不可售' },
  zoom: '缩放',
  zoomIn: '放大',
  zoomOut: '缩小',
  zoomFit: '全厅',
  keys: '方向键移动，Ctrl+方向键到下个空位，空格选择，+ 和 − 缩放。',
  who: '观影人数',
  fewer: what => `减少：${what}`,
  more: what => `添加：${what}`,
  unseated: count => `还需选 ${count} 个座位`,
  seats: count => `${count} 个座位`,
  best: '推荐座位',
  list: '列表选座',
  row: '排',
  order: '已选座位',
  categoryOf: seat => `${seat} 的票种`,
  remove: seat => `取消 ${seat}`,
  reserve: '去付款',
  change: '改选这些座位',
  canceled: '本场已取消。',
  started: '本场已停止网络售票。',
  onSaleFrom: at => `${instant(at)} 开售。`,
  notFree: seat => `${seat} 不可选。`,
  limit: most => `最多可选 ${most} 个座位。`,
  chosen: seats => (seats.length ? `已选座位：${list(seats)}。` : '未选座位。'),
  youHold: seats => `已为您保留：${list(seats)}。`,
  notLive: '座位刷新中…',
};
