import type { guest as en } from '../en/guest.ts';

export const guest: typeof en = {
  offer: '设置密码，将电影票存入账户',
  hint: '之后可在任何设备上用邮箱登录。此前邮件中的链接将需要登录。',
  passwordHint: '至少 10 个字符。',
  set: '设置密码',
  done: '密码已设置，请通过邮件中的链接确认邮箱。',
  emailTaken: '此邮箱已注册，无法在此设置密码。电影票仍然有效，请保留含链接的邮件。',
  byCode: { 'not-a-guest': '您已有密码，请刷新页面。' },
};
