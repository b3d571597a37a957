import type { needsSecondFactor as en } from '../en/needs-second-factor.ts';

export const needsSecondFactor: typeof en = {
  reason: '您的公司要求两步验证，设置后才能处理影院业务。',
  setUp: '立即设置',
  later: '暂不设置',
  beforeTurningOff: '您的公司要求两步验证，重新设置前将无法处理影院业务。',
};
