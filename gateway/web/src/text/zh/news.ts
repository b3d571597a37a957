import type { news as en } from '../en/news.ts';

export const news: typeof en = {
  consent: '通过邮件接收影院资讯和优惠，可随时在“账户”中退订。',
};
