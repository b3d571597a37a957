import type { reasons as en } from '../en/reasons.ts';

export const reasons: typeof en = {
  paid: 'Rezerwacja jest już opłacona.',
  'not-paid': 'Rezerwacja nie jest jeszcze opłacona.',
  canceled: 'Rezerwacja została anulowana.',
  refunded: 'Zwrócono pieniądze za rezerwację.',
  'ticket-used': 'Użyto już biletu z tej rezerwacji.',
  'no-valid-ticket': 'Bilet jest już nieważny.',
  disputed: 'Płatność reklamowano w banku. Nie można zmienić rezerwacji.',
  'changed-too-often': 'Za dużo zmian miejsc. Zapytaj w kinie.',
  'not-exchangeable': 'Tych biletów nie można wymienić.',
  'other-price': 'Miejsca w innej cenie wymagają wymiany biletów.',
  'show-begins-soon': 'Seans już wkrótce. Miejsca może zmienić tylko kino.',
  'too-many-gift-cards': 'Zamówiono dziś za dużo kart. Spróbuj jutro lub zapytaj w kasie.',
  'show-canceled': 'Seans został odwołany.',
  'till-is-selling': 'Kasa sprzedaje te miejsca. Spróbuj za chwilę.',
};
