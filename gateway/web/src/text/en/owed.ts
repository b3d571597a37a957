// The page of owed money.

export const owed = {
  title: 'Owed money',
  lead: 'Cash that waits for its customer, and refunds that the payment provider could not make. To try a card again, open the booking.',
  list: 'Payments with owed money',
  nothing: 'Nothing is owed to customers.',
  booking: 'Booking',
  paid: 'Paid',
  why: 'Why it is owed',
  amount: 'Amount',
  actions: 'Actions',
  sum: 'Sum',
  cashWaits: 'Cash that was not collected',
  soldAfterBackup: 'Sold after the restored backup',
  terminalWaits: 'Not yet refunded on the card terminal',
  refundFailed: 'The refund failed',
  noBooking: 'No booking',
  onlyProvider: (id: string) => `Only the payment provider knows the payment ${id}.`,
  elsewhere: (cinemas: string) => `Money is also owed in: ${cinemas}.`,
  incomplete: (regions: string) => `Not reachable: ${regions}. The list may be incomplete.`,
  settled: 'Recorded. A mistake can be reversed in the booking.',
};
