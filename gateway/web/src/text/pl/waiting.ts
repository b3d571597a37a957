import type { waiting as en } from '../en/waiting.ts';
import { plural } from '../language.ts';

export const waiting: typeof en = {
  title: 'Lista oczekujących',
  how: 'Zwolnione miejsca rezerwujemy dla kolejnej osoby z listy i wysyłamy jej e-mail. Płacisz tylko, jeśli je weźmiesz.',
  seats: 'Liczba miejsc',
  wheelchair: 'Potrzebujemy miejsca dla wózka',
  emailHint: 'Wyślemy link potwierdzający.',
  haveAccount: 'Masz konto?',
  join: 'Dołącz do listy oczekujących',
  sendAgain: 'Wyślij link ponownie',
  confirm: 'Nie ma Cię jeszcze na liście. Otwórz link z e-maila i wróć tutaj.',
  place: place => `Twój numer na liście: ${place}`,
  wish: (seats, wheelchair) =>
    `${plural(seats, { one: '# miejsce', few: '# miejsca', other: '# miejsc' })}${wheelchair ? ', w tym jedno dla wózka' : ''}`,
  next: 'Możesz zamknąć stronę: wyślemy e-mail. Jeśli miejsc będzie dla Was za mało, dostanie je mniejsza grupa. Miejsca mogą nie być obok siebie.',
  paused: 'Kino wstrzymało listę. Zachowujesz swój numer.',
  fewer: 'O jedno miejsce mniej',
  leave: 'Opuść listę',
  leaveNow: 'Tak, rezygnuję',
  offered: 'Twoja kolej',
  heldUntil: time => `Miejsca czekają do: ${time}.`,
  toOffer: 'Zobacz miejsca i zapłać',
  ended: {
    bought: 'Masz już bilety z tej listy.',
    missed: 'Oferta wygasła. Możesz dołączyć ponownie, na końcu listy.',
    left: 'Nie ma Cię już na liście.',
  },
  closed: 'Lista jest zamknięta: seans nie jest w sprzedaży lub już się zaczął.',
  canceled: 'Seans został odwołany.',
  toSeats: 'Wybierz miejsca',
  otherTimes: 'Inne seanse tego filmu',
  reasons: {
    'seats-available': 'Nie musisz czekać: są wolne miejsca.',
    'no-such-seats': 'Nie sprzedajemy online tylu takich miejsc. Zapytaj w kinie.',
    'waiting-list-paused': 'Kino wstrzymało listę oczekujących na ten seans.',
    'waiting-list-full': 'Lista oczekujących jest pełna.',
    'joined-too-often': 'Za dużo zapisów od Ciebie lub z Twojej sieci.',
    'no-mail': 'To kino nie ma listy oczekujących.',
  },
};
