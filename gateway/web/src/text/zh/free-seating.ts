import type { freeSeating as en } from '../en/free-seating.ts';

export const freeSeating: typeof en = {
  title: '自由入座',
  how: '请选择票数，入场后可自由入座。',
  types: { standard: '座位', accessible: '轮椅位' },
  left: count => (count ? `余 ${count} 座` : '售罄'),
  fewer: what => `减少：${what}`,
  more: what => `添加：${what}`,
  tickets: count => `${count} 张票`,
  tooFew: '余票不足，请减少票数。',
  change: '改选这些票',
  youHold: places => `已为您保留：${places}。`,
  exchange: '本场自由入座，无需选座。',
  statuses: { f: '可选', h: '已保留', s: '已售', b: '不可售' },
  nothingChosen: '请输入票数。',
  take: '确定',
  areBlocked: places => `不可售：${places}。`,
};
