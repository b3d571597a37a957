// Payment methods. Customers enter real cards on the provider's page, so card numbers never reach our servers.

import { call } from '../../api/client.ts';

export const hasTestProvider = async (id: string) =>
  (await call('get', '/v1/reservations/{id}/payment-options', { path: { id } })).provider === 'test';

/** Each token of the built-in test provider simulates one outcome. */
export const counterTestCards = ['tok_ok', 'tok_late', 'tok_declined', 'tok_insufficient_funds'] as const;
export const testCards = [...counterTestCards, 'tok_3d_secure'] as const;
export type TestCard = (typeof testCards)[number];
