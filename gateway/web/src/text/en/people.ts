export const people = {
  email: 'The person’s email address',
  identify: 'First make sure that the request comes from the holder of this address.',
  counter:
    'Contacts that a counter or a partner entered for an order are not included. They expire some months after the show.',
  unknown: 'No account, guest or invitation has this address.',
  isStaff: 'This person is staff. Remove their roles first.',
  incomplete: 'A region cannot be reached, so nothing was downloaded. Try again in a few minutes.',
  export: {
    title: 'Export a person',
    hint: 'One file (JSON) with the account, all guest checkouts, orders and consents of this address.',
    action: 'Download',
  },
  erase: {
    title: 'Erase a person',
    hint: 'Erases the account, all guests, consents and invitations of this address. This cannot be undone. Orders stay without a name, and paid tickets stay valid.',
    action: 'Erase permanently',
  },
  erased: (accounts: number, guests: number, invitations: number) =>
    `Erased. Accounts: ${accounts}, guests: ${guests}, invitations: ${invitations}.`,
};
