import type { moneyBack as en } from '../en/money-back.ts';

export const moneyBack: typeof en = {
  title: 'Ihr Geld:',
  nothingPaid: 'Sie haben nichts bezahlt.',
  sameWay: amount =>
    `Sie erhalten ${amount} auf dem Weg zurück, auf dem Sie bezahlt haben. Bei der Bank kann das bis zu zehn Werktage dauern.`,
  toGiftCard: amount => `Sie erhalten ${amount} auf Ihre Geschenkkarte zurück.`,
  atCounter: amount => `Die Kasse hat ${amount} zurückgezahlt.`,
  owed: amount => `Das Kino schuldet Ihnen ${amount}. Bitte zeigen Sie diese Seite an der Kasse.`,
  undecided: amount =>
    `Zu ${amount} hat Ihre Bank noch nicht geantwortet. Falls der Betrag abgebucht wird, erhalten Sie ihn zurück.`,
  kept: amount => `Das Kino behält ${amount}.`,
};
