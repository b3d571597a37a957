// The address that gets the tickets.

export const address = {
  goesTo: 'Tickets go to:',
  sentTo: 'Your address for this booking:',
  correct: 'Correct the address',
  meant: (address: string) => `Did you mean ${address}?`,
  save: 'Send the tickets there',
  startsAgain:
    'Another address needs a new order. We release your seats and try at once to hold them again; enter gift cards and vouchers once more. Earlier tickets then open only through the links in their mails.',
  holdAgain: 'Hold the seats again',
  askCinema: (reference: string) =>
    `Only the cinema can change the address now. Please give them the code ${reference}. Your booking stays valid.`,
  contactTitle: 'Where should the tickets go?',
  emailHint: 'We send the tickets there.',
  continue: 'Hold my seats',
  haveAccount: 'You have an account?',
};
