import type { invitation as en } from '../en/invitation.ts';

export const invitation: typeof en = {
  title: '招待',
  join: company => `${company}に参加`,
  invitedBy: (name, email) => `${name}さんが ${email} を次の役割で招待しています：`,
  invited: email => `${email} は次の役割で招待されています：`,
  shares: 'お名前、アドレス、業務での変更内容が会社のオーナーに表示されます。いつでも脱退できます。',
  secondFactor: 'この会社では2段階認証が必須です。参加後に設定します。',
  name: 'お名前',
  username: 'ユーザー名',
  usernameHint: 'ユーザー名かメールアドレスでログインできます。',
  usernameTaken: 'このユーザー名は使用されています。',
  create: 'アカウントを作成して参加',
  haveAccount: 'アカウントをお持ちの方',
  noAccount: '初めての方',
  signedInAs: username => `${username} でログイン中です。`,
  accept: 'チームに参加',
  otherAccount: '別のアカウントを使う',
  ended: 'この招待は無効です',
  endedHint:
    '使用済み、取り消し、期限切れ、または再発行済みです。参加済みの方はスタッフページへ進み、それ以外の方は再招待をご依頼ください。',
  toStaff: 'スタッフページ',
  byCode: {
    'invitation-for-another-address':
      '別のアドレス宛ての招待です。そのアカウントを使うか、ご自身宛ての招待をご依頼ください。',
    'team-full': 'チームは定員に達しています。',
  },
};
