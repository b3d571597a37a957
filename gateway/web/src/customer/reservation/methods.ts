// The cards of the built-in test provider. Each token simulates one outcome.

export const counterTestCards = ['tok_ok', 'tok_late', 'tok_declined', 'tok_insufficient_funds'] as const;
export const testCards = [...counterTestCards, 'tok_3d_secure'] as const;
export type TestCard = (typeof testCards)[number];
