import type { ui as en } from '../en/ui.ts';

export const ui: typeof en = {
  films: '影片',
  tickets: '我的票',
  account: '账户',
  operator: '区域',
  staff: '员工',
  signIn: '登录',
  signInFirst: '请先登录。',
  claim: '在线选座，付款时为您保留。',
  waiting: '暂不可用，正在重试，无需刷新页面。',
  close: '关闭',
  retry: '重试',
  toFilms: '查看影片',
  name: '姓名',
  email: '电子邮箱',
  password: '密码',
  seatTypes: { standard: '标准', premium: '优选', vip: 'VIP', accessible: '轮椅位', companion: '陪同座位' },
  categories: { adult: '成人', child: '儿童', senior: '长者', student: '学生' },
};
