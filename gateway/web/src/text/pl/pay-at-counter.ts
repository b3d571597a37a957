import type { payAtCounter as en } from '../en/pay-at-counter.ts';

export const payAtCounter: typeof en = {
  choose: 'Zarezerwuj i zapłać w kasie',
  means: minutes => `Miejsca czekają do ${minutes ? `${minutes} min przed seansem` : 'początku seansu'}.`,
  confirm: 'Najpierw potwierdź adres: otwórz link z e-maila, nie zamykając tej strony. Wtedy zarezerwujemy miejsca.',
  reference: code => `Rezerwacja ${code}`,
  payBy: time => `Zapłać w kasie do: ${time}.`,
  how: 'Podaj ten kod lub nazwisko. Po terminie miejsca wrócą do sprzedaży.',
  orHere: 'Możesz też zapłacić tutaj, bez kolejki.',
  only: 'To kino przyjmuje płatności w kasie.',
  buyThere: code =>
    `Rezerwacji nie można przedłużyć. Zanim wygaśnie, zapłać w kasie z kodem ${code} albo kup tam bilety.`,
  problems: {
    'counter-quota-reached': 'Na ten seans nie można już rezerwować bez płacenia. Nadal możesz kupić bilety.',
    'counter-not-offered': 'Tych miejsc nie można już rezerwować bez płacenia. Nadal możesz kupić bilety.',
    'too-many-unpaid':
      'Za dużo otwartych rezerwacji lub zapisów w tym kinie od Ciebie lub z Twojej sieci. Nadal możesz kupić bilety.',
    'seat-limit': 'Bez płacenia zarezerwujesz do 10 miejsc. Chcesz więcej? Zapłać teraz lub zadzwoń do kina.',
  },
};
