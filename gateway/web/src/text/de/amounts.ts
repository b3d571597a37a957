import type { amounts as en } from '../en/amounts.ts';

export const amounts: typeof en = {
  prices: 'Preise',
  badPrice: (type, category) => `Der Preis für ${type}, ${category} ist kein Betrag.`,
};
