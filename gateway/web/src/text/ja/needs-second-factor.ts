import type { needsSecondFactor as en } from '../en/needs-second-factor.ts';

export const needsSecondFactor: typeof en = {
  reason: '所属会社の映画館での業務には、2段階認証が必須です。',
  setUp: '今すぐ設定',
  later: '設定せずに続ける',
  beforeTurningOff: '所属会社では2段階認証が必須です。再設定するまで業務を行えません。',
};
