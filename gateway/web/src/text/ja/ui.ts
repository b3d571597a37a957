import type { ui as en } from '../en/ui.ts';

export const ui: typeof en = {
  films: '作品',
  tickets: 'チケット',
  account: 'アカウント',
  operator: '地域',
  staff: 'スタッフ',
  signIn: 'ログイン',
  signInFirst: 'ログインしてください。',
  claim: 'お支払いの間、座席を確保します。',
  waiting: '再接続中です。ページの更新は不要です。',
  close: '閉じる',
  retry: '再試行',
  toFilms: '上映作品へ',
  name: 'お名前',
  email: 'メールアドレス',
  password: 'パスワード',
  seatTypes: {
    standard: '一般席',
    premium: 'プレミアム',
    vip: 'VIP',
    accessible: '車椅子スペース',
    companion: '同伴席',
  },
  categories: { adult: '一般', child: '子ども', senior: 'シニア', student: '学生' },
};
