import type { address as en } from '../en/address.ts';

export const address: typeof en = {
  goesTo: 'Die Tickets gehen an:',
  sentTo: 'Ihre Adresse für diese Buchung:',
  correct: 'Adresse korrigieren',
  meant: address => `Meinten Sie ${address}?`,
  save: 'Tickets dorthin schicken',
  startsAgain:
    'Eine andere Adresse braucht eine neue Bestellung. Wir geben Ihre Plätze frei und versuchen sofort, sie neu zu reservieren; Gutscheine geben Sie bitte noch einmal ein. Frühere Tickets öffnen Sie dann nur noch über die Links in Ihren E-Mails.',
  holdAgain: 'Plätze neu reservieren',
  askCinema: reference =>
    `Die Adresse kann jetzt nur noch das Kino ändern. Bitte nennen Sie dort den Code ${reference}. Ihre Buchung bleibt gültig.`,
  contactTitle: 'Wohin sollen die Tickets?',
  emailHint: 'Dorthin schicken wir die Tickets.',
  continue: 'Plätze reservieren',
  haveAccount: 'Sie haben ein Konto?',
};
