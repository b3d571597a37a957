import type { ticket as en } from '../en/ticket.ts';

export const ticket: typeof en = {
  hall: 'Sala',
  row: 'Rząd',
  seats: 'Miejsca',
  cinema: 'Kino',
  food: 'Jedzenie i napoje',
  groupCode: 'Kod QR dla wszystkich',
  showCode: 'Pokaż ten kod przy wejściu',
  separately: 'Wchodzicie osobno? Kod dla każdego biletu',
  pdf: 'PDF z potwierdzeniem',
  apple: 'Dodaj do Portfela Apple',
  google: 'Dodaj do Portfela Google',
};
