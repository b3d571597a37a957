// Printed tickets, receipts, gift cards and closings.

export const paper = {
  seat: (name: string) => `Seat ${name}`,
  booking: (reference: string) => `Booking ${reference}`,
  group: (count: number) => `One code for all ${count}`,
  giftCard: 'Gift card',
  giftCardHint: 'Show this code at the counter, or enter it online. Keep it like cash.',
  printGiftCard: 'Print gift card',
  newGiftCard: 'New gift card, no tax',
  copy: 'Copy',
  toPay: 'To pay',
  paidBefore: 'Paid earlier',
  change: 'Change',
  corrects: (receipt: string) => `Corrects receipt ${receipt}`,
  methods: {
    cash: 'Cash',
    terminal: 'Card terminal',
    card: 'Card',
    gift_card: 'Gift card',
  } as Record<string, string>,
  closing: {
    title: 'Closing',
    sales: 'Sales',
    owed: 'Owed cash paid out',
    put_in: 'Put in',
    taken_out: 'Taken out',
    included: 'Included above',
    cancellations: 'Number of refunds',
    signature: 'Signature',
  },
};
