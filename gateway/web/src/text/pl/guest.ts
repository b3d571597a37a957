import type { guest as en } from '../en/guest.ts';

export const guest: typeof en = {
  offer: 'Ustaw hasło i zachowaj bilety na koncie',
  hint: 'Zalogujesz się adresem e-mail na każdym urządzeniu. Wcześniejsze linki będą wymagać logowania.',
  passwordHint: 'Co najmniej 10 znaków.',
  set: 'Ustaw hasło',
  done: 'Ustawiono hasło. Potwierdź adres linkiem z e-maila.',
  emailTaken:
    'Konto z tym adresem już istnieje, więc nie ustawisz tu hasła. Bilety pozostają ważne; zachowaj e-mail z linkiem.',
  byCode: { 'not-a-guest': 'Masz już hasło. Odśwież stronę.' },
};
