import type { address as en } from '../en/address.ts';

export const address: typeof en = {
  goesTo: 'チケットの送信先：',
  sentTo: 'この予約のアドレス：',
  correct: 'アドレスを修正',
  meant: address => `${address} ではありませんか？`,
  save: 'このアドレスに送信',
  startsAgain:
    'アドレスの変更には再注文が必要です。座席を一度解放し、すぐに再確保を試みます。ギフトカードとクーポンは再入力してください。以前のチケットはメールのリンクからのみ開けます。',
  holdAgain: '座席を再確保',
  askCinema: reference => `アドレスの変更は、映画館に予約番号 ${reference} をお伝えください。予約は有効です。`,
  contactTitle: 'チケットの送信先',
  emailHint: 'チケットをお送りします。',
  continue: '座席を確保',
  haveAccount: 'アカウントをお持ちですか？',
};
