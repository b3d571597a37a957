import type { ticket as en } from '../en/ticket.ts';

export const ticket: typeof en = {
  hall: 'スクリーン',
  row: '列',
  seats: '座席',
  cinema: '映画館',
  food: 'フード・ドリンク',
  groupCode: '全員分のQRコード',
  showCode: '入場時にご提示ください',
  separately: '別々に入場する場合のコード',
  pdf: '領収書付きPDF',
  apple: 'Appleウォレットに追加',
  google: 'Googleウォレットに追加',
};
