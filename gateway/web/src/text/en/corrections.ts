// Corrections of bookings by staff.

export const corrections = {
  save: 'Save',

  otherSeat: 'Other seat',
  from: 'Present seat',
  to: 'New seat',
  choose: 'Choose a free seat',
  noSeats: 'There is no free seat.',
  moveMeans:
    'The price stays the same. The present ticket is no longer valid: print the new one, or let the customer open it.',
  moveReason: 'Reason, without names',
  broken: 'broken seat',
  blockOld: 'Take the present seat off sale',
  move: 'Change the seat',
  moved: (seat: string) => `The customer has seat ${seat} now.`,

  confirmation: 'Confirmation',
  address: 'Email address',
  addressHint:
    'Correct it here; the code in the old mail then stops working. Empty: the address that the customer gave.',
  withLink: 'The mail has a link to the tickets. For customers with a password the address is that of their account.',
  withCode: 'The mail contains the tickets. Check the address.',
  whenPaid: 'The booking is not paid. The mail follows after the payment.',
  send: 'Send the mail',
  sent: 'The mail is on its way.',
  willFollow: 'The address is corrected.',
};
