// Fees, tax, food and drink, and receipts. Used by customers and by staff.

export const order = {
  fee: {
    ticket: (label: string, amount: string) => `${label}: ${amount} per ticket, included in the prices.`,
    order: (label: string, amount: string) => `${label}: ${amount} per order, included in the total.`,
  },
  notRefunded: 'Not refunded if you cancel.',
  taxInTotal: 'Prices are without tax. The total includes it.',
  proof: (category: string, proof: string) => `${category}, to show at the door: ${proof}`,
  limit: (category: string, most: number) => `${category}: at most ${most} in one order.`,
  tiers: (tiers: string) => `If you cancel: ${tiers}. Later you cannot cancel.`,
  /** `time` is empty for the start itself, and `fee` if there is none. */
  tier: (time: string, share: string, fee: string) =>
    `${share} back${fee && `, less ${fee} per ticket,`} until ${time && `${time} before `}the start`,
  inFull: (until: string) =>
    `The cinema has changed the time, the hall or the seats of the show. If you cancel by ${until}, you get a full refund.`,
  noTiers: 'Tickets cannot be canceled or exchanged.',
  food: 'Food and drink',
  more: (label: string) => `Add ${label}`,
  fewer: (label: string) => `Remove ${label}`,
  collect: (reference: string) => `Collect it at the counter with the code ${reference}.`,
  handOut: 'Hand out',
  handedOut: (at: string) => `Handed out: ${at}`,
  breakdown: 'Price in detail',
  lines: { cancellation_fee: 'Cancellation fee', refund: 'Refund', rounding: 'Cash rounding' } as Record<
    string,
    string
  >,
  discount: (amount: string) => `after a discount of ${amount}`,
  tax: (rate: string, net: string, name = 'Tax') => `${name} of ${rate} on ${net}`,
  includedTax: (rate: string, net: string, name = 'tax') => `Includes ${name} of ${rate} on ${net}`,
  total: 'Total',
  receipts: 'Receipts',
  kinds: { sale: 'Receipt', cancellation: 'Credit note', refund: 'Credit note', exchange: 'Receipt of exchange' },
  series: 'Series',
  corrects: (number: number) => `Corrects receipt ${number}`,
  taxId: 'Tax ID',
  noReceipts: 'There is no receipt, because nothing was paid.',
  print: 'Print',
};
