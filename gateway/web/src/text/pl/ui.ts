import type { ui as en } from '../en/ui.ts';

export const ui: typeof en = {
  films: 'Filmy',
  tickets: 'Moje bilety',
  account: 'Konto',
  operator: 'Regiony',
  staff: 'Personel',
  signIn: 'Zaloguj',
  signInFirst: 'Zaloguj się, aby zobaczyć tę stronę.',
  claim: 'Miejsca na każdy film czekają, gdy płacisz.',
  waiting: 'Chwilowo niedostępne. Próbujemy dalej; nie musisz odświeżać strony.',
  close: 'Zamknij',
  retry: 'Spróbuj ponownie',
  toFilms: 'Zobacz repertuar',
  name: 'Imię i nazwisko',
  email: 'Adres e-mail',
  password: 'Hasło',
  seatTypes: {
    standard: 'Standard',
    premium: 'Premium',
    vip: 'VIP',
    accessible: 'Miejsce dla wózka',
    companion: 'Miejsce opiekuna',
  },
  categories: { adult: 'Normalny', child: 'Dziecko', senior: 'Senior', student: 'Student' },
};
