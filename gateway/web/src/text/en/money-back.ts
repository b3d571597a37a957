// What happens to the money after a cancellation.

export const moneyBack = {
  title: 'Your money:',
  nothingPaid: 'You have not paid anything.',
  sameWay: (amount: string) =>
    `You get ${amount} back, the way you paid. A bank can take up to ten working days to show it.`,
  toGiftCard: (amount: string) => `You get ${amount} back on your gift card.`,
  atCounter: (amount: string) => `The counter has returned ${amount}.`,
  owed: (amount: string) => `The cinema owes you ${amount}. Please show this page at the counter.`,
  undecided: (amount: string) => `Your bank has not answered about ${amount} yet. If it is charged, you get it back.`,
  kept: (amount: string) => `The cinema keeps ${amount}.`,
};
