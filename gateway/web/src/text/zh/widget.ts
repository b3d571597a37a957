import type { widget as en } from '../en/widget.ts';
import { showFacts } from './show-facts.ts';

export const widget: typeof en = {
  ...showFacts,
  days: '日期',
  nothingOnDay: '当天没有场次。',
  noShows: '暂无排片。',
  loading: '加载中…',
  failed: '无法加载排片。',
  retry: '重试',
  shop: '前往购票',
  status: { sold_out: '售罄', not_yet_on_sale: '尚未开售', sale_ended: '线上已停售' },
};
