import type { exchange as en } from '../en/exchange.ts';

export const exchange: typeof en = {
  title: 'チケットの交換',
  which: '交換するチケット',
  show: '上映回',
  how: count => `新しい座席を${count}席選択してください。`,
  amounts: (total, credit) => `新しい座席は${total}です。元のチケットから${credit}を充当します。`,
  fee: fee => `手数料は${fee}です。`,
  due: due => `差額は${due}です。お支払いまで元のチケットが有効です。`,
  refund: refund => `${refund}を返金します。`,
  even: 'お支払いは不要です。',
  food: '未受取のフード・ドリンクは代金に充当され、新しい予約には含まれません。',
  confirm: '交換する',
  keep: '交換しない',
};
