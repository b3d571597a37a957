import type { reasons as en } from '../en/reasons.ts';

export const reasons: typeof en = {
  paid: 'Diese Buchung ist schon bezahlt.',
  'not-paid': 'Diese Buchung ist noch nicht bezahlt.',
  canceled: 'Diese Buchung ist schon storniert.',
  refunded: 'Diese Buchung ist schon erstattet.',
  'ticket-used': 'Ein Ticket dieser Buchung wurde schon benutzt.',
  'no-valid-ticket': 'Das Ticket ist nicht mehr gültig.',
  disputed: 'Die Zahlung wurde bei der Bank angefochten. Die Buchung lässt sich daher nicht ändern.',
  'changed-too-often': 'Die Plätze wurden zu oft geändert. Bitte fragen Sie im Kino.',
  'not-exchangeable': 'Diese Tickets lassen sich nicht umtauschen.',
  'other-price': 'Für Plätze zu einem anderen Preis tauschen Sie bitte Ihre Tickets um.',
  'show-begins-soon': 'Die Vorstellung beginnt bald. Plätze kann jetzt nur noch das Kino ändern.',
  'too-many-gift-cards':
    'Heute wurden zu viele Geschenkkarten bestellt. Bitte versuchen Sie es morgen, oder fragen Sie an der Kasse.',
  'show-canceled': 'Diese Vorstellung fällt aus.',
  'till-is-selling': 'Die Kasse verkauft diese Plätze gerade. Bitte versuchen Sie es gleich noch einmal.',
};
