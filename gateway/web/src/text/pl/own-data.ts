import type { ownData as en } from '../en/own-data.ts';

export const ownData: typeof en = {
  news: 'Nowości e-mailem',
  given: time => `Zgoda: ${time}`,
  withdrawn: time => `Rezygnacja: ${time}`,
  withdraw: 'Zrezygnuj',
  title: 'Twoje dane',
  hint: 'Jeden plik (JSON): konto, urządzenia, zgody, rezerwacje, płatności, karty podarunkowe i listy oczekujących. Zawiera kody kart, więc dobrze go chroń.',
  download: 'Pobierz moje dane',
  incomplete: 'Część danych jest niedostępna, więc nic nie pobrano. Spróbuj za kilka minut.',
};
