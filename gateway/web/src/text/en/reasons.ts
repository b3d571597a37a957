// The reasons of `wrong-state` that customers meet (docs/reference/reasons.md).

export const reasons = {
  paid: 'This booking is paid already.',
  'not-paid': 'This booking is not paid yet.',
  canceled: 'This booking has been canceled.',
  refunded: 'This booking has been refunded.',
  'ticket-used': 'A ticket of this booking has been used.',
  'no-valid-ticket': 'The ticket is no longer valid.',
  disputed: 'The payment is disputed at the bank, so the booking cannot be changed.',
  'changed-too-often': 'The seats were changed too often. Please ask the cinema.',
  'not-exchangeable': 'These tickets cannot be exchanged.',
  'other-price': 'For seats of another price, please exchange your tickets.',
  'show-begins-soon': 'The show begins soon. Only the cinema can change seats now.',
  'too-many-gift-cards': 'Too many gift cards were ordered today. Please try again tomorrow, or ask at the box office.',
  'show-canceled': 'This show has been canceled.',
  'till-is-selling': 'The counter is selling these seats. Please try again in a moment.',
};
