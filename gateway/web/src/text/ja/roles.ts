import type { roles as en } from '../en/roles.ts';

export const roles: typeof en = {
  names: {
    employee: '窓口担当',
    manager: 'マネージャー',
    owner: 'オーナー',
    partner: '販売パートナー',
    reader: '閲覧のみ',
    newsletter: 'ニュースレター',
    customer: 'お客様',
    operator: '運用担当',
    admin: '管理者',
  },
  at: (role, place) => `${role}（${place}）`,
  allCinemas: 'すべての映画館',
  oneCinema: '1館',
  teams: 'チーム',
  leave: '脱退',
  leaveTitle: company => `${company}から脱退しますか？`,
  leaveHint: '役割はすぐに失われます。アカウントとチケットは残ります。',
  leaveTeam: 'チームを脱退',
  stay: '脱退しない',
  lastOwner: 'オーナーが不在になります。先に別のオーナーを指定してください。',
};
