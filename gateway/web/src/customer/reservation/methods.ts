// Payment methods. Customers enter real cards on the provider's page, so card numbers never reach our servers.

/** Each token of the built-in test provider simulates one outcome. */
export const counterTestCards = ['tok_ok', 'tok_late', 'tok_declined', 'tok_insufficient_funds'] as const;
export const testCards = [...counterTestCards, 'tok_3d_secure'] as const;
export type TestCard = (typeof testCards)[number];
