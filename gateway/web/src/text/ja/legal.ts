import type { legal as en } from '../en/legal.ts';

export const legal: typeof en = {
  title: '規約・法的情報',
  texts: { terms: '利用規約', privacy: 'プライバシー', imprint: '運営者情報' },
  none: '公開中の規約はありません。',
};
