import type { news as en } from '../en/news.ts';

export const news: typeof en = {
  consent: '映画館のお知らせや特典をメールで受け取る（「アカウント」でいつでも停止できます）',
};
