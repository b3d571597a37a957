import { useEffect, useState } from 'preact/hooks';

import { call } from '../../api/client.ts';
import type { Payment } from '../../api/types.ts';

const FIRST_POLL_MS = 1500;
const LAST_POLL_MS = 8000;

/**
 * Polls a pending payment with growing intervals, and returns its action. Until the action is known, the requests
 * query the provider: a customer can return from the bank before the provider's webhook arrives, and can reload the page
 * before the provider has created the action.
 */
export function usePending(id: string | undefined, reload: () => Promise<void>): Payment['action'] {
  const [refreshed, setRefreshed] = useState<Payment>();
  useEffect(() => {
    if (!id) return;
    const path = { id };
    let hasAction = false;
    let isStopped = false;
    async function poll(wait: number) {
      if (isStopped) return;
      const request = hasAction
        ? call('get', '/v1/payments/{id}', { path })
        : call('post', '/v1/payments/{id}/refresh', { path });
      const payment = await request.catch(() => undefined);
      if (isStopped) return;
      if (payment?.action) {
        hasAction = true;
        setRefreshed(payment);
      }
      // Polling continues until a reload has succeeded.
      if (payment && payment.status !== 'pending') await reload();
      setTimeout(() => void poll(Math.min(wait * 1.4, LAST_POLL_MS)), wait);
    }
    void poll(FIRST_POLL_MS);
    return () => {
      isStopped = true;
    };
  }, [id]);
  return refreshed?.id === id ? refreshed?.action : undefined;
}
