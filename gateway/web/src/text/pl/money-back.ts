import type { moneyBack as en } from '../en/money-back.ts';

export const moneyBack: typeof en = {
  title: 'Twoje pieniądze:',
  nothingPaid: 'Nic nie zapłacono.',
  sameWay: amount => `Zwrócimy ${amount} tą samą metodą płatności. Może to potrwać do 10 dni roboczych.`,
  toGiftCard: amount => `Zwrócimy ${amount} na kartę podarunkową.`,
  atCounter: amount => `W kasie zwrócono ${amount}.`,
  owed: amount => `Kino jest Ci winne ${amount}. Pokaż tę stronę w kasie.`,
  undecided: amount => `Bank nie potwierdził jeszcze kwoty ${amount}. Jeśli ją pobierze, zwrócimy ją.`,
  kept: amount => `Kino potrąca ${amount}.`,
};
