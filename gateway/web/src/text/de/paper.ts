import type { paper as en } from '../en/paper.ts';

export const paper: typeof en = {
  seat: name => `Platz ${name}`,
  booking: reference => `Buchung ${reference}`,
  group: count => `Ein Code für alle ${count}`,
  giftCard: 'Geschenkkarte',
  giftCardHint: 'Zeigen Sie den Code an der Kasse, oder geben Sie ihn online ein. Er ist so viel wert wie Bargeld.',
  printGiftCard: 'Karte drucken',
  newGiftCard: 'Neue Geschenkkarte, ohne Steuer',
  copy: 'Kopie',
  toPay: 'Zu zahlen',
  paidBefore: 'Bereits bezahlt',
  change: 'Rückgeld',
  corrects: receipt => `Berichtigt Beleg ${receipt}`,
  methods: {
    cash: 'Bar',
    terminal: 'Kartenterminal',
    card: 'Karte',
    gift_card: 'Geschenkkarte',
  },
  closing: {
    title: 'Kassenabschluss',
    sales: 'Verkäufe',
    owed: 'Geschuldetes ausgezahlt',
    put_in: 'Einlage',
    taken_out: 'Entnahme',
    included: 'Darin enthalten',
    cancellations: 'Zahl der Erstattungen',
    signature: 'Unterschrift',
  },
};
