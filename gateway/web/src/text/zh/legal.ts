import type { legal as en } from '../en/legal.ts';

export const legal: typeof en = {
  title: '法律信息',
  texts: { terms: '条款', privacy: '隐私政策', imprint: '经营者信息' },
  none: '本店尚未发布法律信息。',
};
