// The companies, cinemas, regions and roles that a role can name, and the names of roles with their places.

import { call, read } from '../../api/client.ts';
import { allPages } from '../../api/pages.ts';
import { Problem } from '../../api/problem.ts';
import type { components } from '../../api/schema.d.ts';
import type { Cinema } from '../../api/types.ts';
import { locale } from '../../text/language.ts';
import { roleName, roles } from '../../text/roles.ts';
import { team as text } from '../../text/team.ts';

export type Company = components['schemas']['Company'];
export type Grant = components['schemas']['RoleGrant'];
export type Scope = Omit<Grant, 'role'>;

export interface Directory {
  companies: Company[];
  cinemas: Cinema[];
}

const byName = <T extends { name: string }>(list: T[]) => list.sort((a, b) => a.name.localeCompare(b.name, locale));

/** For lists that only improve the page, and that the visitor may not read or a lost region cannot give. */
export function orNone(error: unknown): never[] {
  if (error instanceof Problem) return [];
  throw error;
}

/** `known` are the cinemas of the frame, which for an admin are only those of one region. */
export async function loadDirectory(known: Cinema[]): Promise<Directory> {
  const [companies, cinemas] = await Promise.all([
    allPages(cursor => call('get', '/v1/companies', { query: { limit: 200, cursor } })).catch((error: unknown) => {
      if (error instanceof Problem && error.status === 403) return [];
      throw error;
    }),
    allPages(cursor => read('/v1/cinemas', { query: { near: '0,0', limit: 200, cursor } })).catch(orNone),
  ]);
  const distinct = new Map([...cinemas, ...known].map(cinema => [cinema.id, cinema]));
  return { companies: byName(companies), cinemas: byName([...distinct.values()]) };
}

export const loadRegions = async (): Promise<string[]> =>
  (await read('/v1/regions').then(({ items }) => items, orNone)).map(({ name }) => name);

/** What an admin can grant, and where. */
export interface Platform extends Directory {
  regions: string[];
  roles: string[];
}

export async function loadPlatform(known: Cinema[]): Promise<Platform> {
  const [directory, regions, rules] = await Promise.all([
    loadDirectory(known),
    loadRegions(),
    allPages(cursor => call('get', '/v1/policies', { query: { limit: 200, cursor } })).catch(orNone),
  ]);
  return {
    ...directory,
    regions,
    roles: [...new Set([...Object.keys(roles.names), ...rules.map(({ role }) => role)])],
  };
}

/** `undefined` for a role without limits, which in a team is one for all its cinemas. */
export function placeName({ region, company_id, cinema_id }: Scope, directory: Directory): string | undefined {
  const nameOf = (list: { id: string; name: string }[], id: string) =>
    list.find(one => one.id === id)?.name ?? text.roles.unknownPlace;
  if (cinema_id) return nameOf(directory.cinemas, cinema_id);
  if (company_id) return nameOf(directory.companies, company_id);
  return region ? text.roles.region(region) : undefined;
}

export function grantName(grant: Grant, directory: Directory): string {
  const place = placeName(grant, directory);
  return place ? roles.at(roleName(grant.role), place) : roleName(grant.role);
}
