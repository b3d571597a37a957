import { instant } from '../../ui/time.ts';
import type { show as en } from '../en/show.ts';

const list = (items: string[]) => new Intl.ListFormat('ja').format(items);

export const show: typeof en = {
  map: '座席',
  screen: 'スクリーン',
  seat: (row, number, type, state, price) => [`${row}列${number}番`, type, state, price].filter(Boolean).join('、'),
  states: { free: '空席', chosen: '選択中', taken: '予約済み', held: '確保中', sold: '販売済み', blocked: '販売停止' },
  zoom: '拡大・縮小',
  zoomIn: '拡大',
  zoomOut: '縮小',
  zoomFit: '全体',
  keys: '矢印キーで移動、Ctrl+矢印で次の空席、スペースで選択、+と−で拡大・縮小。',
  who: '人数',
  fewer: what => `${what}を減らす`,
  more: what => `${what}を追加`,
  unseated: count => `あと${count}席を選択`,
  seats: count => `${count}席`,
  best: 'おすすめの座席',
  list: 'リストから選択',
  row: '列',
  order: '選択中の座席',
  categoryOf: seat => `${seat}の券種`,
  remove: seat => `${seat}を解除`,
  reserve: 'お支払いへ',
  change: 'この座席に変更',
  canceled: 'この上映は中止されました。',
  started: 'オンライン販売は終了しました。',
  onSaleFrom: at => `${instant(at)}から販売します。`,
  notFree: seat => `${seat}は選択できません。`,
  limit: most => `${most}席まで予約できます。`,
  chosen: seats => (seats.length ? `選択中：${list(seats)}。` : '座席は未選択です。'),
  youHold: seats => `確保中：${list(seats)}。`,
  notLive: '更新中…',
};
