import type { ticket as english } from '../en/ticket.ts';

export const ticket: typeof english = {
  hall: 'Saal',
  row: 'Reihe',
  seats: 'Plätze',
  cinema: 'Kino',
  food: 'Essen und Getränke',
  groupCode: 'QR-Code für alle',
  showCode: 'Diesen Code am Einlass zeigen',
  separately: 'Sie kommen getrennt? Ein Code je Ticket',
  pdf: 'PDF mit Beleg',
  apple: 'Zu Apple Wallet hinzufügen',
  google: 'Zu Google Wallet hinzufügen',
};
