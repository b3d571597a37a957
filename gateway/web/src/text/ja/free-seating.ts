import type { freeSeating as en } from '../en/free-seating.ts';

export const freeSeating: typeof en = {
  title: '自由席',
  how: '枚数を選択してください。お好きな席にお座りいただけます。',
  types: { standard: '座席', accessible: '車椅子スペース' },
  left: count => (count ? `残り${count}席` : '完売'),
  fewer: what => `${what}を減らす`,
  more: what => `${what}を追加`,
  tickets: count => `${count}枚`,
  tooFew: '残席が足りません。枚数を減らしてください。',
  change: 'このチケットに変更',
  youHold: places => `確保中：${places}`,
  exchange: '自由席のため、座席の選択は不要です。',
  statuses: { f: '空席', h: '確保中', s: '販売済み', b: '販売停止' },
  nothingChosen: '枚数を入力してください。',
  take: '決定',
  areBlocked: places => `販売停止：${places}`,
};
