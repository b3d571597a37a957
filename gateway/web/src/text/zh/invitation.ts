import type { invitation as en } from '../en/invitation.ts';

export const invitation: typeof en = {
  title: '邀请',
  join: company => `加入${company}`,
  invitedBy: (name, email) => `${name}邀请 ${email} 加入团队，角色为：`,
  invited: email => `${email} 受邀加入团队，角色为：`,
  shares: '公司所有者可看到您的姓名、邮箱及工作中的更改。您可随时退出。',
  secondFactor: '该公司要求两步验证，请在加入后设置。',
  name: '您的姓名',
  username: '用户名',
  usernameHint: '可使用用户名或邮箱登录。',
  usernameTaken: '此用户名已被使用。',
  create: '注册并加入',
  haveAccount: '我已有账户',
  noAccount: '我还没有账户',
  signedInAs: username => `当前账户：${username}。`,
  accept: '加入团队',
  otherAccount: '使用其他账户',
  ended: '此邀请已失效',
  endedHint: '邀请已被使用、撤回、替换或已过期。如已加入，请前往员工页面；否则请索取新邀请。',
  toStaff: '员工页面',
  byCode: {
    'invitation-for-another-address': '此邀请属于其他邮箱。请使用对应账户，或为您的邮箱索取邀请。',
    'team-full': '团队人数已满。',
  },
};
