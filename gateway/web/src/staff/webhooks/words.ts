// Puts endpoints and deliveries into words. Pure.

import type { components } from '../../api/schema.d.ts';
import { webhooks as text } from '../../text/webhooks.ts';

export type Endpoint = components['schemas']['WebhookEndpoint'];
export type EventType = components['schemas']['EventType'];
export type Delivery = components['schemas']['WebhookDelivery'];

export const nameOf = ({ description, url }: Endpoint): string => description || (url.split(/[/?]/)[2] ?? url);

/** The type check fails if an event has no name. */
const TYPES: Record<string, string> = text.types satisfies Record<EventType, string>;

/** A type of a later release keeps its code. */
export const typeName = (type: string): string => (type === 'webhook.test' ? text.testEvent : (TYPES[type] ?? type));

export function stateOf({ enabled, failing_since, last_success_at }: Endpoint): keyof typeof text.states {
  if (!enabled) return 'off';
  if (failing_since) return 'failing';
  return last_success_at ? 'working' : 'unused';
}

function meaningOf(status: number): keyof typeof text.responses {
  if (status >= 300 && status < 400) return 'redirect';
  if (status === 401 || status === 403) return 'denied';
  if (status === 404 || status === 405) return 'unknown';
  if (status === 410) return 'gone';
  if (status === 429 || status === 503) return 'busy';
  return status >= 500 ? 'broken' : 'refused';
}

/** Why the last attempt failed, if it did. */
export function causeOf({ error, response_status }: Pick<Delivery, 'error' | 'response_status'>): string | undefined {
  if (!error) return undefined;
  if (error !== 'status') return text.errors[error];
  return `${text.responses[meaningOf(response_status!)]} (HTTP\u00a0${response_status!})`;
}
