import type { reasons as en } from '../en/reasons.ts';

export const reasons: typeof en = {
  paid: 'この予約はお支払い済みです。',
  'not-paid': 'この予約は未払いです。',
  canceled: 'この予約はキャンセル済みです。',
  refunded: 'この予約は返金済みです。',
  'ticket-used': '入場済みのチケットがあります。',
  'no-valid-ticket': 'このチケットは無効です。',
  disputed: '決済に異議申立てがあり、変更できません。',
  'changed-too-often': '変更回数の上限です。映画館にお尋ねください。',
  'not-exchangeable': 'このチケットは交換できません。',
  'other-price': '料金が違う座席へは、チケットを交換してください。',
  'show-begins-soon': '開映間近の座席変更は、映画館にお尋ねください。',
  'too-many-gift-cards': '本日の注文数の上限です。明日試すか、窓口でお尋ねください。',
  'show-canceled': 'この上映は中止されました。',
  'till-is-selling': '窓口で手続き中です。後ほどお試しください。',
};
