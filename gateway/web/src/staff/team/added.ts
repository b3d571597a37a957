// What a member has added to a company, and what would outlast their roles.

import { call } from '../../api/client.ts';
import { allPages } from '../../api/pages.ts';
import type { Cinema } from '../../api/types.ts';
import { team } from '../../text/team.ts';
import { orNone } from './directory.ts';

export interface Lasting {
  id: string;
  label: string;
  end: () => Promise<unknown>;
}

export interface Added {
  lasting: Lasting[];
  /** The names of the member's keys, which end with the roles. */
  keys: string[];
  isComplete: boolean;
}

interface Origin {
  created_by?: string | null;
  redirected_by?: string | null;
}

const { kinds } = team.added;

async function inCinema({ id, name }: Cinema): Promise<(Lasting & Origin)[]> {
  const [devices, schedules] = await Promise.all([
    call('get', '/v1/cinemas/{id}/devices', { path: { id } }),
    call('get', '/v1/cinemas/{id}/return-schedules', { path: { id } }),
  ]);
  return [
    ...devices.items
      .filter(device => device.status !== 'expired')
      .map(device => ({
        ...device,
        label: `${kinds[device.job]}: ${device.name} (${name})`,
        end: () => call('delete', '/v1/cinemas/{id}/devices/{device}', { path: { id, device: device.id } }),
      })),
    ...schedules.items.map(schedule => ({
      ...schedule,
      label: `${kinds.schedule}: ${schedule.recipients.join(', ')} (${name})`,
      end: () =>
        call('delete', '/v1/cinemas/{id}/return-schedules/{schedule}', { path: { id, schedule: schedule.id } }),
    })),
  ];
}

/** A list that cannot be read must not keep anybody in the team, so it only makes the result incomplete. */
export async function loadAdded(company_id: string, member: string): Promise<Added> {
  const failures: unknown[] = [];
  const missing = (error: unknown) => {
    failures.push(error);
    return orNone(error);
  };
  const [keys, endpoints, cinemas] = await Promise.all([
    allPages(cursor => call('get', '/v1/auth/api-keys', { query: { limit: 200, cursor } })).catch(missing),
    allPages(cursor => call('get', '/v1/webhook-endpoints', { query: { company_id, cursor } })).catch(missing),
    allPages(async cursor => {
      const page = await call('get', '/v1/cinemas', { query: { near: '0,0', company_id, limit: 200, cursor } });
      failures.push(...(page.incomplete_regions ?? []));
      return page;
    }).catch(missing),
  ]);
  const all: (Lasting & Origin)[] = [];
  // One cinema at a time, so that a chain stays within its rate limit.
  for (const cinema of cinemas) all.push(...(await inCinema(cinema).catch(missing)));
  for (const endpoint of endpoints) {
    const end = () => call('delete', '/v1/webhook-endpoints/{id}', { path: { id: endpoint.id } });
    all.push({ ...endpoint, label: `${kinds.webhook}: ${endpoint.url}`, end });
  }
  const own = new Set<unknown>([member]);
  // Oldest first, because a key can create keys.
  for (const key of keys.toReversed()) if (own.has(key.created_by)) own.add(key.id);
  return {
    lasting: all.filter(one => own.has(one.created_by) || own.has(one.redirected_by)),
    keys: keys
      .filter(key => own.has(key.id) && key.roles_in_force.some(grant => grant.company_id === company_id))
      .map(key => key.name),
    isComplete: !failures.length && all.every(one => one.created_by),
  };
}
