import type { roles as en } from '../en/roles.ts';

export const roles: typeof en = {
  names: {
    employee: '收银员',
    manager: '经理',
    owner: '所有者',
    partner: '销售伙伴',
    reader: '只读',
    newsletter: '新闻邮件',
    customer: '顾客',
    operator: '运维人员',
    admin: '管理员',
  },
  at: (role, place) => `${role}（${place}）`,
  allCinemas: '全部影院',
  oneCinema: '一家影院',
  teams: '团队',
  leave: '退出',
  leaveTitle: company => `退出${company}？`,
  leaveHint: '您将立即失去相应角色，账户和电影票仍保留。',
  leaveTeam: '退出团队',
  stay: '暂不退出',
  lastOwner: '公司将没有所有者，请先指定其他所有者。',
};
