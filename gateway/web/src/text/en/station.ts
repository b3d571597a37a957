import { plural } from '../language.ts';

export const station = {
  enrol: 'Enrol this device',
  revoked: 'This device is no longer enrolled',
  onlyScanner: 'This device is a scanner',
  open: { till: 'Open the till', door: 'Open the door' },
  changeCashier: 'Change cashier',
  backOffice: 'Back office',
  who: 'Who is at the till?',
  notListed: 'Not in the list? Sign in on your phone, and choose a PIN under Staff, My PIN.',
  pin: 'PIN',
  erase: 'Erase the last digit',
  ok: 'OK',
  someoneElse: 'Someone else',
  wrongPin: (left: number) => `Wrong PIN. ${plural(left, { one: '# attempt', other: '# attempts' })} left.`,
  paused: (minutes: number) =>
    `Too many wrong PINs. Try again in ${plural(minutes, { one: '# minute', other: '# minutes' })}, or choose a new one.`,
  notAllowed: 'This PIN no longer applies in this cinema.',
};
