// The table of prices by seat type and category.

export const amounts = {
  prices: 'Prices',
  badPrice: (type: string, category: string) => `The price for ${type}, ${category} is not an amount.`,
};
