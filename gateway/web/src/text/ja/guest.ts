import type { guest as en } from '../en/guest.ts';

export const guest: typeof en = {
  offer: 'パスワードを設定してチケットをアカウントに保存',
  hint: 'どの端末でもメールアドレスでログインできます。以前のメールのリンクにもログインが必要になります。',
  passwordHint: '10文字以上。',
  set: 'パスワードを設定',
  done: '設定しました。メールのリンクからアドレスを確認してください。',
  emailTaken:
    '登録済みのアドレスのため、ここでは設定できません。チケットは有効です。リンクのあるメールを保管してください。',
  byCode: { 'not-a-guest': 'パスワードは設定済みです。ページを更新してください。' },
};
