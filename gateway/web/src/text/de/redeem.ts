import type { redeem as en } from '../en/redeem.ts';

export const redeem: typeof en = {
  code: 'Code',
  check: 'Code prüfen',
  balance: amount => `Diese Geschenkkarte hat ein Guthaben von ${amount}.`,
  useCard: amount => `${amount} einlösen`,
  useVoucher: 'Für ein Ticket einlösen',
  discounts: {
    percent: value => `${value} % Rabatt auf ein Ticket`,
    amount_off: value => `${value} Rabatt auf ein Ticket`,
    fixed_price: value => `Ein Ticket für ${value}`,
  },
  problems: {
    'gift-code-unusable': 'Dieser Code ist falsch, aufgebraucht oder gilt zurzeit nicht in diesem Kino.',
    'gift-codes-unavailable':
      'Codes lassen sich gerade nicht einlösen. Bitte versuchen Sie es erneut oder zahlen Sie anders.',
    'amount-too-small': 'Der Rest wäre zu klein für eine Zahlung. Bitte bezahlen Sie ihn ohne diese Geschenkkarte.',
    'too-many-codes':
      'Es wurden zu viele Codes versucht. Bitte versuchen Sie es später, oder lösen Sie die Karte an der Kasse ein.',
    'payment-declined': 'Die Geschenkkarte wurde nicht belastet. Bitte prüfen Sie den Code noch einmal.',
    'wrong-state': 'Dieser Code senkt den Preis dieser Bestellung nicht weiter.',
  },
};
