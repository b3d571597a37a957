export const redeem = {
  code: 'Code',
  check: 'Check code',
  balance: (amount: string) => `This gift card has a balance of ${amount}.`,
  useCard: (amount: string) => `Use ${amount}`,
  useVoucher: 'Redeem for one ticket',
  discounts: {
    percent: (value: string) => `${value}% off a ticket`,
    amount_off: (value: string) => `${value} off a ticket`,
    fixed_price: (value: string) => `A ticket for ${value}`,
  },
  problems: {
    'gift-code-unusable': 'This code is wrong, used up, or not valid in this cinema at present.',
    'gift-codes-unavailable': 'Gift cards and vouchers are not available now. Please try again or pay in another way.',
    'amount-too-small': 'The rest would be too small to be charged. Please pay it without this gift card.',
    'too-many-codes': 'Too many codes were tried. Please try again later, or use the card at the counter.',
    'payment-declined': 'Nothing was taken from the gift card. Please check the code again.',
    'wrong-state': 'This code does not lower the price of this order any further.',
  },
};
