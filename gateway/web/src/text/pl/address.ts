import type { address as en } from '../en/address.ts';

export const address: typeof en = {
  goesTo: 'Bilety wyślemy na:',
  sentTo: 'Twój adres w tej rezerwacji:',
  correct: 'Popraw adres',
  meant: address => `Czy chodzi o ${address}?`,
  save: 'Wyślij na ten adres',
  startsAgain:
    'Inny adres wymaga nowego zamówienia. Zwolnimy miejsca i od razu spróbujemy zarezerwować je znowu; karty podarunkowe i kupony wpisz ponownie. Wcześniejsze bilety otworzysz tylko linkami z e-maili.',
  holdAgain: 'Zarezerwuj ponownie',
  askCinema: reference => `Adres może teraz zmienić tylko kino. Podaj kod ${reference}. Rezerwacja pozostaje ważna.`,
  contactTitle: 'Dokąd wysłać bilety?',
  emailHint: 'Wyślemy tam bilety.',
  continue: 'Zarezerwuj miejsca',
  haveAccount: 'Masz konto?',
};
