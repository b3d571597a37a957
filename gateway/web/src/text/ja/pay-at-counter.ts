import type { payAtCounter as en } from '../en/pay-at-counter.ts';

export const payAtCounter: typeof en = {
  choose: '予約して窓口で支払う',
  means: minutes => `開映${minutes ? `${minutes}分前` : ''}まで座席を確保します。`,
  confirm: 'このページを開いたまま、メールのリンクからアドレスを確認してください。確認後に予約されます。',
  reference: code => `予約番号 ${code}`,
  payBy: time => `${time}までに窓口でお支払いください。`,
  how: '予約番号かお名前をお伝えください。期限を過ぎると座席は再び販売されます。',
  orHere: 'ここで支払えば、並ぶ必要はありません。',
  only: 'お支払いは窓口で承ります。',
  buyThere: code => `確保は延長できません。期限内に窓口で予約番号 ${code} を伝えて支払うか、窓口でご購入ください。`,
  problems: {
    'counter-quota-reached': '窓口払いの予約枠は終了しました。今すぐのご購入は可能です。',
    'counter-not-offered': '窓口払いの受付は終了しました。今すぐのご購入は可能です。',
    'too-many-unpaid': 'お客様または同じ回線からの予約とキャンセル待ちが上限に達しました。購入は可能です。',
    'seat-limit': '窓口払いは10席までです。超える場合は今すぐ支払うか、映画館にお電話ください。',
  },
};
