import type { widget as en } from '../en/widget.ts';
import { showFacts } from './show-facts.ts';

export const widget: typeof en = {
  ...showFacts,
  days: '日付',
  nothingOnDay: 'この日は上映がありません。',
  noShows: '現在、上映予定はありません。',
  loading: '読み込み中…',
  failed: '上映予定を読み込めませんでした。',
  retry: '再試行',
  shop: 'チケット販売ページへ',
  status: { sold_out: '完売', not_yet_on_sale: '販売開始前', sale_ended: 'ネット販売終了' },
};
