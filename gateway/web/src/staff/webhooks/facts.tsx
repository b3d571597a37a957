// What the list and an endpoint's own page both say about it.

import type { Cinema } from '../../api/types.ts';
import { team } from '../../text/team.ts';
import { webhooks as text } from '../../text/webhooks.ts';
import { instant } from '../../ui/time.ts';
import { type Endpoint, stateOf } from './words.ts';

export const LIST = '/staff/webhooks';
export const pageOf = ({ id }: Endpoint) => `${LIST}?endpoint=${id}`;

export const placeOf = ({ cinema_id }: Endpoint, cinemas: Cinema[]): string =>
  cinema_id ? (cinemas.find(({ id }) => id === cinema_id)?.name ?? team.roles.unknownPlace) : text.allCinemas;

const BADGES = { working: 'badge good', unused: 'badge', failing: 'badge warn', off: 'badge off' };

function noteOf({ disabled_reason, failing_since, last_success_at }: Endpoint): string {
  if (disabled_reason) return text.whyOff[disabled_reason];
  if (failing_since) return text.since(instant(failing_since));
  return last_success_at ? text.lastSuccess(instant(last_success_at)) : text.noSuccess;
}

export const State = ({ of }: { of: Endpoint }) => (
  <>
    <span class={BADGES[stateOf(of)]}>{text.states[stateOf(of)]}</span>
    <small>{noteOf(of)}</small>
  </>
);
